package browser

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

// Click clicks the first such element with the mouse, once it is visible, enabled and not covered.
func (tab *Tab) Click(selector string) {
	tab.t.Helper()
	tab.ClickText(selector, "")
}

// ClickText is Click of the first such element with exactly that text, or else of the first that contains it.
func (tab *Tab) ClickText(selector, text string) {
	tab.t.Helper()
	tab.poll(fmt.Sprintf("a click on %s %q", selector, text), func(ctx context.Context) error {
		at, err := elements[struct{ X, Y float64 }](ctx, "locate", selector, text)
		if err != nil {
			return err
		}
		if tab.noScripts { // nothing moves, and a guard would not run
			return chromedp.Do(ctx, click(at.X, at.Y))
		}
		if _, err := elements[any](ctx, "guard", selector, text); err != nil {
			return err
		}
		if err := chromedp.Do(ctx, click(at.X, at.Y)); err != nil {
			return err
		}
		// An error means that the click has led to another document.
		if missed, _ := elements[bool](ctx, "missed", selector, text); missed {
			return errors.New("it moved, or was replaced, during the click")
		}
		return nil
	})
}

func click(x, y float64) chromedp.Action[chromedp.Void] {
	return chromedp.Steps(chromedp.MouseEvent(chromedp.MouseMoved, x, y), chromedp.MouseClickXY(x, y))
}

// ClickAt clicks at a point of the viewport, in CSS pixels.
func (tab *Tab) ClickAt(x, y float64) {
	tab.t.Helper()
	step(tab, "a click", click(x, y))
}

// MoveTo moves the mouse to a point of the viewport.
func (tab *Tab) MoveTo(x, y float64) {
	tab.t.Helper()
	step(tab, "moving the mouse", chromedp.MouseEvent(chromedp.MouseMoved, x, y))
}

// Wheel turns the wheel at a point by dx and dy pixels. The page may scroll after it returns.
func (tab *Tab) Wheel(x, y, dx, dy float64, ctrl bool) {
	tab.t.Helper()
	// Not DispatchMouseEventParams: it leaves out a delta of 0, and chromium wants both.
	event := map[string]any{"type": chromedp.MouseWheel, "x": x, "y": y, "deltaX": dx, "deltaY": dy}
	if ctrl {
		event["modifiers"] = int(kb.ModifierCtrl)
	}
	send(tab, cdp.Command[map[string]any, cdp.Empty]{Method: input.DispatchMouseEvent.Method}, event)
}

// Type inserts a text where the focus is, as an input method does: without key events.
func (tab *Tab) Type(text string) {
	tab.t.Helper()
	send(tab, input.InsertText, input.InsertTextParams{Text: text})
}

// Press presses and releases keys in turn. A key is a character of the US layout or a name of KeyboardEvent.key,
// after any of Ctrl+, Shift+, Alt+ and Meta+: "g", "G", "+", " ", "Enter", "Shift+Tab", "Ctrl+k".
func (tab *Tab) Press(keys ...string) {
	tab.t.Helper()
	for _, key := range keys {
		event, ok := keyDown(key)
		if !ok {
			tab.t.Fatalf("there is no key %q", key)
		}
		send(tab, input.DispatchKeyEvent, event)
		event.Type, event.Text = kb.KeyUp, ""
		send(tab, input.DispatchKeyEvent, event)
	}
}

// keyDown has the text in the same event, so that a page that prevents the default gets no character.
func keyDown(name string) (input.DispatchKeyEventParams, bool) {
	modifiers := map[string]kb.Modifier{"Ctrl": kb.ModifierCtrl, "Shift": kb.ModifierShift, "Alt": kb.ModifierAlt, "Meta": kb.ModifierMeta}
	var held kb.Modifier
	for {
		modifier, rest, _ := strings.Cut(name, "+")
		if modifiers[modifier] == 0 || rest == "" {
			break
		}
		held, name = held|modifiers[modifier], rest
	}
	for _, key := range kb.Keys {
		if key.Key != name {
			continue
		}
		event := input.DispatchKeyEventParams{Type: kb.KeyDown, Key: key.Key, Code: key.Code, WindowsVirtualKeyCode: key.Windows}
		if key.Shift {
			held |= kb.ModifierShift
		}
		if event.Modifiers = int64(held); held&^kb.ModifierShift == 0 {
			event.Text = key.Text
		}
		return event, true
	}
	return input.DispatchKeyEventParams{}, false
}
