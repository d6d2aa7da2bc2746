package lint

func (c *taskCheck) checkDependencies() {}
