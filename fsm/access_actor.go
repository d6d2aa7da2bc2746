package fsm

import (
	"encoding/binary"
	"fmt"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// actorKinds are the kinds by their numbers in the log. Numbers are only added.
var actorKinds = [...]string{"", model.ActorToken, model.ActorKeyFile, model.ActorAnonymous, model.ActorOIDC, model.ActorSignature}

// MaxActorText bounds each text of an actor, in bytes.
const MaxActorText = 128

// In an entry an actor is
//
//	byte 0-1  how long the rest is, big endian; a later version may add to its end
//	byte 2    the number of its kind, and actorClaimed
//	byte 3-10 At, big endian
//	then Name and Address, each behind a byte with its length
//
// By hand that takes a fraction of what msgpack does, and each run that is asked for has one.
const (
	actorSize    = 9 // without texts, and without the length before it
	actorClaimed = 0x80
)

// EncodeBy is Encode for a change that somebody asked for; nil: nobody did.
func EncodeBy(actor *model.Actor, op model.Opcode, command any) []byte {
	if actor == nil {
		return Encode(op, command)
	}
	name, address := model.Clip(actor.Name, MaxActorText), model.Clip(actor.Address, MaxActorText)
	size, body := actorSize+1+len(name)+1+len(address), model.Marshal(command)
	entry := make([]byte, envelopeSize, envelopeSize+actorLength+size+len(body))
	entry[0], entry[1], entry[2] = envelopeMagic, commandVersion, flagActor
	binary.BigEndian.PutUint16(entry[4:], uint16(op))
	entry = binary.BigEndian.AppendUint16(entry, uint16(size))
	kind := byte(max(0, slices.Index(actorKinds[:], actor.Kind)))
	if actor.Claimed {
		kind |= actorClaimed
	}
	entry = binary.BigEndian.AppendUint64(append(entry, kind), uint64(actor.At))
	entry = append(append(entry, byte(len(name))), name...)
	entry = append(append(entry, byte(len(address))), address...)
	return append(entry, body...)
}

// splitActor takes what stands behind the envelope of an entry with an actor apart.
func splitActor(rest []byte) (*model.Actor, []byte, error) {
	if len(rest) < actorLength {
		return nil, nil, fmt.Errorf("%w: it ends before its actor", ErrMalformed)
	}
	size := int(binary.BigEndian.Uint16(rest))
	if rest = rest[actorLength:]; len(rest) < size || size < actorSize {
		return nil, nil, fmt.Errorf("%w: it ends within its actor", ErrMalformed)
	}
	signed, body := rest[:size], rest[size:]
	actor := &model.Actor{Claimed: signed[0]&actorClaimed != 0, At: model.Time(binary.BigEndian.Uint64(signed[1:]))}
	if kind := int(signed[0] &^ actorClaimed); kind < len(actorKinds) {
		actor.Kind = actorKinds[kind]
	}
	signed = signed[actorSize:]
	for _, text := range []*string{&actor.Name, &actor.Address} {
		if len(signed) == 0 || len(signed) <= int(signed[0]) {
			return nil, nil, fmt.Errorf("%w: it ends within its actor", ErrMalformed)
		}
		end := 1 + int(signed[0])
		*text, signed = string(signed[1:end]), signed[end:]
	}
	return actor, body, nil
}
