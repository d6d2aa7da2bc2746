package main

import "slices"

// mutant is one breakage.
type mutant struct {
	name string
	// breaks says what is wrong with the broken program, promise which promise that is.
	breaks, promise string
	edits           []edit
	// test matches the quickest tests that notice, in is where they are, and flags are
	// any more that go test needs for them.
	test, in, flags string
}

// edit replaces a text that occurs exactly once in its file. It is as short as that
// allows, so that a change beside it does not concern the mutant.
type edit struct{ file, old, new string }

// mutants returns the whole table.
func mutants() []mutant {
	return slices.Concat(stateMutants, storeMutants, raftMutants, leaderMutants, startMutants, processMutants, apiMutants, answerMutants,
		alertMutants, handlerMutants, importMutants, nodeMutants, scalingMutants, lostNodeMutants, operationsMutants, originMutants, followerMutants, madeUpMutants, teamMutants,
		plannerMutants,
		loadMutants, doneMutants, workerMutants, pipelineMutants, outageMutants, runtimeDefaultMutants, jobDefaultMutants, scriptMutants)
}
