package api

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strconv"
)

// maxMatchesBody limits one response of a search.
const maxMatchesBody = 16 << 20

// LogSearch selects the lines of an attempt's output that match a pattern.
type LogSearch struct {
	// LogQuery selects the attempt, and the part of its output to search. Follow is ignored.
	LogQuery
	// Pattern is a regular expression in the syntax of package regexp. It is matched against each line.
	Pattern    string
	IgnoreCase bool
}

// SearchLogs calls found for each matching line. The node that has the output searches it, so only the matches cross the
// network. Of a line above 16 KiB, found gets the part around the first match. An error of found ends the search and is
// returned. An error that wraps ErrLogCut means that only a part of the output could be searched.
func (c *Client) SearchLogs(ctx context.Context, runID string, search LogSearch, found func(LogLine) error) error {
	q := search.values()
	q.Set("grep", search.Pattern)
	q.Set("ignore_case", strconv.FormatBool(search.IgnoreCase))
	ends := map[string]int64{} // the sizes at the start, so that the search of a running attempt ends
	for source := ""; ; {
		part, header, err := c.searchPart(ctx, runID, q)
		if err != nil {
			return err
		}
		if source != "" && header.Get(headerLogSource) == "tail" { // its offsets are not those of the streams
			return fmt.Errorf("%w: the node that has it became unreachable during the search", ErrLogCut)
		}
		source = header.Get(headerLogSource)
		for _, line := range part.Lines {
			if err := found(line); err != nil {
				return err
			}
		}
		more := false
		for _, stream := range part.Streams {
			if _, known := ends[stream.Stream]; !known {
				ends[stream.Stream] = stream.Size
			}
			more = more || stream.Stream != "both" && stream.Next < min(ends[stream.Stream], stream.Size)
			q.Set(stream.Stream+"_offset", strconv.FormatInt(stream.Next, 10))
		}
		if why := header.Get(HeaderLogMissing); !more && why != "" {
			return fmt.Errorf("%w: %s", ErrLogCut, why)
		}
		if !more {
			return nil
		}
		q.Set("attempt", header.Get(HeaderLogAttempt))
	}
}

func (c *Client) searchPart(ctx context.Context, runID string, q url.Values) (part LogLines, header http.Header, err error) {
	resp, err := c.send(ctx, request{method: http.MethodGet, path: runPath(runID) + "/logs", query: q})
	if err != nil {
		return part, nil, err
	}
	defer resp.Body.Close()
	body, err := io.ReadAll(io.LimitReader(resp.Body, maxMatchesBody))
	if err == nil {
		err = json.Unmarshal(body, &part)
	}
	if err != nil {
		return part, nil, fmt.Errorf("reading the result of a search: %w", err)
	}
	return part, resp.Header, nil
}

func selectsLines(q url.Values) bool { return q.Has("lines") || q.Has("since") || q.Has("grep") }
