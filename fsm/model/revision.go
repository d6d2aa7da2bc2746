package model

import "fmt"

// Kinds of objects that can be edited.
const (
	KindJob      = "job"
	KindReceiver = "receiver"
	KindPool     = "pool"
	KindCalendar = "calendar"
)

// EditableKinds returns the kinds of objects that can be edited.
func EditableKinds() []string { return []string{KindJob, KindReceiver, KindPool, KindCalendar} }

// ObjectKey identifies a job, a receiver, a pool or a calendar.
type ObjectKey struct {
	// Kind is job, receiver, pool or calendar.
	Kind string `codec:"k" json:"kind"`
	// Namespace is the namespace of the object. A pool has none.
	Namespace string `codec:"ns,omitempty" json:"namespace,omitempty"`
	// Name is the name of the object.
	Name string `codec:"n" json:"name"`
}

// NewObjectKey returns the key of an object of a namespace.
func NewObjectKey(kind string, key JobKey) ObjectKey {
	return ObjectKey{Kind: kind, Namespace: key.Namespace, Name: key.Name}
}

// Key returns the namespace and the name.
func (k ObjectKey) Key() JobKey { return JobKey{k.Namespace, k.Name} }

// String returns the kind and the name of the object.
func (k ObjectKey) String() string {
	if k.Kind == KindPool {
		return k.Kind + " " + k.Name
	}
	return k.Kind + " " + k.Key().String()
}

// Revision identifies one state of the definition of an object.
type Revision struct {
	ObjectKey
	// Revision is an opaque value that changes with the definition. It is empty if the object does not exist.
	Revision string `codec:"r,omitempty" json:"revision"`
}

// Check returns an ErrConflict unless current is this revision.
func (r Revision) Check(current string) error {
	switch {
	case current == r.Revision:
		return nil
	case r.Revision == "":
		return Reason("object_exists").Wrap(fmt.Errorf("%w: %s already exists: choose another name, or edit it", ErrConflict, r.ObjectKey), r.Name)
	case current == "":
		return Reason("object_deleted").Wrap(fmt.Errorf("%w: %s has been deleted since you read it", ErrConflict, r.ObjectKey), r.Name)
	}
	return Reason("object_changed").Wrap(fmt.Errorf("%w: %s has changed since you read it: read it again, and repeat your edit", ErrConflict, r.ObjectKey), r.Name)
}
