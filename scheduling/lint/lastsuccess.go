package lint

func (c *taskCheck) checkLastSuccess() {}
