package health

import (
	"testing"
	"time"
)

func TestLostQuorumInChinese(t *testing.T) {
	h := Health{Language: "zh", Self: "n1", Leaderless: 90 * time.Second, Peers: []Peer{
		{Name: "n1", Voter: true, Reachable: true}, {Name: "n2", Voter: true}, {Name: "n3", Voter: true},
	}}
	const want = "已失去法定人数，至少 1分30秒没有主节点：节点 n1 只能访问 3 个投票者中的 1 个，至少需要 2 个；无法访问：n2, n3"
	if got := h.checkLeader().Text; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
