package main

const raftnodeDir = "cmd/rota/agent/raftnode"

var raftMutants = []mutant{
	{
		name: "quorum-counts-non-voters", breaks: "a quorum check counts the responses of servers that have no vote.",
		promise: "a deposed leader grants no lease and serves no consistent read (P3).",
		edits: []edit{{raftnodeDir + "/contact.go", "\t\tif s.Suffrage != raft.Voter {\n\t\t\tcontinue\n\t\t}\n\t\tvoters++\n",
			"\t\tif s.Suffrage == raft.Voter {\n\t\t\tvoters++\n\t\t}\n"}},
		test: "^TestQuorumCheckIgnoresNonVoters$", in: "./" + raftnodeDir,
	},
	{
		name: "quorum-counts-earlier-requests", breaks: "a quorum check counts responses to requests that were sent before it began.",
		promise: "a deposed leader grants no lease and serves no consistent read (P3).",
		edits:   []edit{{raftnodeDir + "/contact.go", "max(p.confirmed, checks)", "max(c.checks, checks)"}},
		test:    "^TestQuorumCheckIgnoresEarlierRequests$", in: "./" + raftnodeDir,
	},
}
