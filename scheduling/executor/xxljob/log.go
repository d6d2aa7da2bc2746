package xxljob

import (
	"context"
	"errors"
	"fmt"
	"math"
	"strings"
	"time"
)

// Log is a position in the log of one attempt on its executor.
type Log struct {
	Executor string
	// ID and Time are the attempt's logId and logDateTime.
	ID, Time int64
	// Ended is true once the executor has reported that the log is complete. Java executors never report that.
	Ended bool
	// seen is the number of the last line that was returned.
	seen int
	// behind is true if any number of lines may follow seen.
	behind bool
}

// An executor builds a response in its memory, with all lines from the requested one to the end of the log. A request
// from too far back can therefore exhaust the application's heap, and earlier lines cannot be fetched in parts.
const (
	// catchUpLines is the most lines that a reader fetches after it has fallen behind.
	catchUpLines = 20_000
	// keptLines is the most lines that are fetched of a burst that does not fit into one response.
	keptLines = 1000
	// maxProbeDistance is the number of new lines at which the search for the end of a log begins.
	maxProbeDistance = 1 << 24
	searchTimeout    = 30 * time.Second
)

// Line returns the number of the last line that was read.
func (l *Log) Line() int { return l.seen }

// Resume continues after a line that an earlier reader has read. If that line is only an estimate, the next read first
// determines the length of the log.
func (l *Log) Resume(line int, estimated bool) { l.seen, l.behind = line, estimated }

type logPage struct {
	To      int    `json:"toLineNum"`
	Content string `json:"logContent"`
	IsEnd   bool   `json:"isEnd"`
}

// isPlaceholder recognizes the text that the Python library sends for a missing file.
func (p *logPage) isPlaceholder() bool { return strings.HasPrefix(p.Content, "No such logid") }

// ReadLog returns the lines that were added to a log since the last call, each with its line break. If it has to
// skip lines, it returns a notice in their place.
//
// Some executors count lines from 1 and others from 0, but in all of them toLineNum is the number of lines so far. The
// request therefore overlaps with the previous one, and the lines are numbered backward from toLineNum.
func (c *Client) ReadLog(ctx context.Context, log *Log) (string, error) {
	if log.behind {
		if notice, err := c.catchUp(ctx, log); notice != "" || err != nil {
			return notice, err
		}
	}
	page, err := c.logPage(ctx, log, max(log.seen, 1))
	if errors.Is(err, errTooLarge) {
		return c.skipBurst(ctx, log)
	}
	if err != nil {
		log.behind = !isRefusal(err) // the log keeps growing, and its size may be the cause of the failure
		return "", err
	}
	log.Ended = page.IsEnd
	if page.To <= log.seen || log.seen == 0 && page.isPlaceholder() {
		return "", nil
	}
	text := page.Content
	if text != "" && !strings.HasSuffix(text, "\n") {
		text += "\n"
	}
	if log.seen > 0 {
		for range strings.Count(text, "\n") - (page.To - log.seen) {
			_, text, _ = strings.Cut(text, "\n")
		}
	}
	log.seen = page.To
	return text, nil
}

func isRefusal(err error) bool { return errors.As(err, new(*RefusedError)) }

// catchUp skips all but the last catchUpLines of a log.
func (c *Client) catchUp(ctx context.Context, log *Log) (notice string, err error) {
	end, err := c.findEnd(ctx, log, catchUpLines)
	if err != nil && !isRefusal(err) { // a library may refuse line numbers beyond the end
		return "", err
	}
	log.behind = false
	return log.skip(end - log.seen - catchUpLines), nil
}

// skipBurst moves toward the end of a log whose new lines do not fit into one response.
func (c *Client) skipBurst(ctx context.Context, log *Log) (notice string, err error) {
	end, err := c.findEnd(ctx, log, 1)
	if err != nil {
		return "", fmt.Errorf("%w, and the end of the log was not found: %s", errTooLarge, err.Error())
	}
	unread := max(end, 1) - log.seen
	return log.skip(unread - min(keptLines, unread/2)), nil
}

// skip advances by a number of lines, if it is positive, and returns the notice for them.
func (l *Log) skip(lines int) (notice string) {
	if lines <= 0 {
		return ""
	}
	l.seen += lines
	return fmt.Sprintf("[rota skipped %d lines, which are too large to fetch at once; they are in the executor's log with the ID %d]\n", lines, l.ID)
}

// findEnd returns the number of the last line of a log, or a number that is lower by less than tolerance.
//
// Up to XXL-JOB 3.2, the response to a request beyond the end has that number. Later versions respond with 0, so the
// search approaches the end from above, in steps that fetch at most a quarter of the unread lines.
func (c *Client) findEnd(ctx context.Context, log *Log, tolerance int) (int, error) {
	ctx, cancel := context.WithTimeout(ctx, searchTimeout)
	defer cancel()
	exists, beyond := log.seen, math.MaxInt32
	for beyond-exists > tolerance {
		from := exists + min(beyond-exists, maxProbeDistance)*3/4
		page, err := c.logPage(ctx, log, from)
		hasLines := page.Content != "" && !page.isPlaceholder()
		switch {
		case errors.Is(err, errTooLarge):
			exists = from
		case err != nil:
			return 0, err
		case page.To > 0 && (hasLines || page.To < from-1): // other libraries derive the number from the request
			return page.To, nil
		default:
			beyond = from
		}
	}
	return exists, nil
}

func (c *Client) logPage(ctx context.Context, log *Log, from int) (page logPage, err error) {
	err = c.post(ctx, requestTimeout, log.Executor, "log", struct {
		ID   int64 `json:"logId"`
		Time int64 `json:"logDateTim"` // the protocol's spelling
		From int   `json:"fromLineNum"`
	}{log.ID, log.Time, from}, &page)
	if isRefusal(err) && strings.Contains(err.Error(), "OutOfMemoryError") {
		return page, errTooLarge
	}
	return page, err
}
