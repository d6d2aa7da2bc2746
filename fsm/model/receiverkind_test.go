package model

import (
	"reflect"
	"slices"
	"strings"
	"testing"
)

func TestEveryFieldOfAReceiverIsAnAttribute(t *testing.T) {
	var spec ReceiverSpec
	for field, value := range reflect.ValueOf(&spec).Elem().Fields() {
		name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		switch i := slices.IndexFunc(receiverAttributes, func(a ReceiverAttribute) bool { return a.Name == name }); {
		case name == "name", name == "kind", name == "quiet": // labels and a block
		case i < 0 || reflect.ValueOf(receiverAttributes[i].Field(&spec)).Pointer() != value.Addr().Pointer():
			t.Errorf("receiverAttributes needs a row %q for the field %s", name, field.Name)
		case field.Type == reflect.TypeFor[Secret]() && !receiverAttributes[i].Secret:
			t.Errorf("%s must be marked as a secret", name)
		}
	}
}

func TestSecretAttributesOfAReceiverAreMasked(t *testing.T) {
	var spec ReceiverSpec
	fillStrings(reflect.ValueOf(&spec).Elem())
	if got, want := spec.Redacted().ChangesFrom(&spec), strings.Fields("url secret routing_key headers password env"); !slices.Equal(got, want) {
		t.Errorf("Redacted changes %v, want %v", got, want)
	}
}
