package httpapi

// planRoutes are those about versions of jobs, and about what is due.
func (a *API) planRoutes() []route {
	return []route{}
}

var planParameters = map[string]parameter{}
