package setup

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"slices"
	"strings"
)

// maxTries is how often a question is put before an answer can be used.
const maxTries = 5

// ask fills in what no flag says, if there is somebody to ask: q is nil if not.
func (o *options) ask(q *questions, h host) error {
	if len(o.machines) > 0 || len(o.join) > 0 {
		return nil
	}
	if q == nil {
		return fmt.Errorf("%w: specify --machines with the addresses of all machines of a new cluster, or --join with the address of a node in an existing cluster", ErrUsage)
	}
	var err error
	if o.name == "" {
		if o.name, err = q.ask("Name of this node", h.name); err != nil {
			return err
		}
	}
	if o.address == "" {
		if o.address, err = q.askAddress(h); err != nil {
			return err
		}
	}
	known, err := q.ask("Address of a node, if there is a cluster to join", none)
	if err != nil {
		return err
	}
	if known != none {
		o.join = list(known)
		return nil
	}
	return o.askMachines(q)
}

// none is the answer of who has nothing to name.
const none = "none"

// askMachines asks for the machines of a new cluster. Only a person knows whether another of them has
// made the key already: one more would be one more cluster.
func (o *options) askMachines(q *questions) error {
	isFirst, err := q.confirm("Is this the first machine of a new cluster, which creates its key?")
	if err != nil {
		return err
	}
	if !isFirst {
		o.hasFirst = true
		machines, err := q.ask("Addresses of all machines of the new cluster, in the same order as on the first machine", none)
		if err == nil && machines == none {
			err = fmt.Errorf("%w: this machine needs the addresses of the others; nothing was written", ErrUsage)
		}
		o.machines = list(machines)
		return err
	}
	others, err := q.ask("Addresses of the other machines of the new cluster, two or four of them", none)
	if err != nil {
		return err
	}
	o.machines = []string{o.address}
	if others != none {
		o.machines = append(o.machines, slices.DeleteFunc(list(others), func(m string) bool { return m == o.address })...)
	}
	return nil
}

// askAddress asks for this machine's address. One that no interface has is right behind NAT, and else a typo.
func (q *questions) askAddress(h host) (string, error) {
	for range maxTries {
		answer, err := q.ask("Address at which other machines reach this one", first(h))
		if err != nil {
			return "", err
		}
		ip := net.ParseIP(answer)
		if ip == nil || ip.IsUnspecified() {
			fmt.Fprintf(q.out, "%q is not an IP address.\n", answer)
			continue
		}
		if h.has(ip) {
			return answer, nil
		}
		isBehind, err := q.confirm(fmt.Sprintf("This machine has %s. Is there a NAT or a proxy in front of it that forwards the traffic for %s?", h, ip))
		if err != nil || isBehind {
			return answer, err
		}
	}
	return "", fmt.Errorf("%w: an address at which other nodes reach this machine is required; nothing was written", ErrUsage)
}

func first(h host) string {
	if len(h.addresses) == 0 {
		return ""
	}
	return h.addresses[0].String()
}

// list reads addresses as people separate them.
func list(text string) []string {
	return strings.FieldsFunc(text, func(r rune) bool { return r == ',' || r == ';' || r == ' ' || r == '\t' })
}

// questions asks a person.
type questions struct {
	ctx context.Context
	in  *bufio.Reader
	out io.Writer
}

// ask returns the answer, or what is proposed if that is empty.
func (q *questions) ask(question, proposal string) (string, error) {
	if proposal != "" {
		question += " [" + proposal + "]"
	}
	fmt.Fprintf(q.out, "%s: ", question)
	type answer struct {
		line string
		err  error
	}
	got := make(chan answer, 1)
	go func() { // ends with the process: a read of a terminal cannot be cut short
		line, err := q.in.ReadString('\n')
		got <- answer{line, err}
	}()
	select {
	case <-q.ctx.Done():
		return "", q.ctx.Err()
	case a := <-got:
		line := strings.TrimSpace(a.line)
		if a.err != nil && line == "" {
			if errors.Is(a.err, io.EOF) {
				return "", fmt.Errorf("%w: no answer was entered; nothing was written", ErrUsage)
			}
			return "", a.err
		}
		return cmp.Or(line, proposal), nil
	}
}

// confirm returns what is answered with yes or no. Neither is proposed.
func (q *questions) confirm(question string) (bool, error) {
	for range maxTries {
		answer, err := q.ask(question+" (yes/no)", "")
		if err != nil {
			return false, err
		}
		switch strings.ToLower(answer) {
		case "y", "yes":
			return true, nil
		case "n", "no":
			return false, nil
		}
	}
	return false, fmt.Errorf("%w: the answer must be yes or no; nothing was written", ErrUsage)
}
