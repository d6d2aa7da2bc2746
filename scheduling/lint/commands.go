package lint

func (c *taskCheck) checkCommands() {}
