package app

import (
	"slices"
	"strconv"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/transport/api"
)

func TestCollect(t *testing.T) {
	pages := map[string]api.List[int]{
		"":  {Items: []int{1, 2}, NextPageToken: "b", Index: 9},
		"b": {Items: []int{3}, NextPageToken: "c", Index: 10},
		"c": {Items: []int{4}, Index: 11},
	}
	tests := []struct {
		limit int
		want  api.List[int]
		asked []int
	}{
		{0, api.List[int]{Items: []int{1, 2, 3, 4}, Index: 9}, []int{api.BulkPageSize, 2 * api.BulkPageSize, 4 * api.BulkPageSize}},
		{3, api.List[int]{Items: []int{1, 2, 3}, NextPageToken: "c", Index: 9}, []int{3, 1}},
		{api.BulkPageSize + 1, api.List[int]{Items: []int{1, 2, 3, 4}, Index: 9}, []int{ArchivePageSize, api.BulkPageSize - 1, api.BulkPageSize - 2}},
	}
	for _, tt := range tests {
		var asked []int
		got, err := Collect(tt.limit, func(p api.Page) (api.List[int], error) {
			asked = append(asked, p.PerPage)
			return pages[p.Token], nil
		})
		if diff := cmp.Diff(tt.want, got); diff != "" || err != nil {
			t.Errorf("limit %d: %v %s", tt.limit, err, diff)
		}
		if diff := cmp.Diff(tt.asked, asked); diff != "" {
			t.Errorf("limit %d: pages of %s", tt.limit, diff)
		}
	}
}

// TestCollectEnds: a server that gives the same page for ever is an error.
func TestCollectEnds(t *testing.T) {
	_, err := Collect(0, func(api.Page) (api.List[int], error) { return api.List[int]{NextPageToken: "x"}, nil })
	if err == nil {
		t.Error("no error")
	}
}

func TestPagesOfALongListGrow(t *testing.T) {
	const items = 30_000
	var sizes []int
	sent := 0
	list, err := Collect(0, func(page api.Page) (api.List[int], error) {
		sizes = append(sizes, page.PerPage)
		list := api.List[int]{Items: make([]int, min(page.PerPage, items-sent))}
		sent += len(list.Items)
		if sent < items {
			list.NextPageToken = strconv.Itoa(sent)
		}
		return list, nil
	})
	if want := []int{1000, 2000, 4000, 8000, 10_000, 10_000}; err != nil || len(list.Items) != items || !slices.Equal(sizes, want) {
		t.Errorf("%d items in pages of %v: %v", len(list.Items), sizes, err)
	}
}
