package clusterkey

import (
	"bytes"
	"encoding/hex"
	"errors"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestValuesSurviveAReplacementOfTheKey(t *testing.T) {
	oldLine, newLine := NewLine(), NewLine()
	old, both, next := newRing(t, oldLine), newRing(t, newLine, oldLine), newRing(t, newLine)
	before, _, _ := old.RenewValueKeys(nil)
	if _, changed, err := old.RenewValueKeys(before); changed || err != nil {
		t.Fatalf("current keys were renewed: %v", err)
	}
	early, _ := old.SealValue(before, []byte("early"))
	if _, err := both.SealValue(before, nil); !errors.Is(err, model.ErrNoValueKey) {
		t.Errorf("a value was sealed with a key that the old line opens: %v", err)
	}
	if _, err := next.OpenValue(before, early); !errors.Is(err, ErrSealed) {
		t.Errorf("without the old line: %v", err)
	}

	after, _, _ := both.RenewValueKeys(before)
	late, _ := next.SealValue(after, []byte("late"))
	for want, sealed := range map[string][]byte{"early": early, "late": late} {
		if got, err := next.OpenValue(after, sealed); string(got) != want || err != nil {
			t.Errorf("%s: %q, %v", want, got, err)
		}
	}
	if _, err := old.OpenValue(before, late); err == nil {
		t.Error("the old line and an old backup open a new value")
	}
	if key := old.DeriveKey(before, "a"); !bytes.Equal(key, next.DeriveKey(after, "a")) || bytes.Equal(key, next.DeriveKey(after, "b")) {
		t.Error("a derived key has changed, or does not depend on its purpose")
	}
	for n := range early {
		if _, err := next.OpenValue(after, early[:n]); err == nil {
			t.Errorf("the first %d bytes of a value were accepted", n)
		}
	}
}

// TestRecordedValueOpens checks that this program opens what the program of log format 11 has sealed. The constants never change.
func TestRecordedValueOpens(t *testing.T) {
	const (
		testKey  = "rotakey_h3i5ixanpbh3nyhrteclavqb5t36ukm5ezuuwofehnfiqay3g42q\n"
		valueKey = "32353237848780409f830cca2dd1026f07bd00de0a83af7b3e1963962652b6d957eb3d7bde5a6039b4f1bee1fc2a239f5793cea5f4c3e2103f8a726c905ec3a9"
		sealed   = "5832344b51554c554536594eaf0e4d57d8be404667f5dc5c960dc07a91b3bfb6039e70e10e684a5e9f34fdce0b9706490c68"
		derived  = "de3304ce2d4e0208552f1934d5a5940d9e3dacbf592ff53b447b904b6bce5a9b"
	)
	decode := func(text string) []byte {
		data, err := hex.DecodeString(text)
		if err != nil {
			t.Fatal(err)
		}
		return data
	}
	ring, keys := newRing(t, testKey), []model.ValueKey{{ID: "X24KQULUE6YN", Sealed: decode(valueKey)}}
	value, err := ring.OpenValue(keys, decode(sealed))
	if string(value) != "a password" || err != nil {
		t.Errorf("the value is %q, error %v", value, err)
	}
	if key := ring.DeriveKey(keys, "a purpose"); !bytes.Equal(key, decode(derived)) {
		t.Errorf("the derived key is %x", key)
	}
}
