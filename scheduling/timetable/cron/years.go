package cron

// The years in which schedules lie.
const (
	firstYear = 1970
	lastYear  = 2199
)

// yearSet is a year field: bit v stands for firstYear + v. A nil set has every year.
type yearSet [(lastYear-firstYear)/64 + 1]uint64

// parseYears reads the seventh field.
func (p *fieldParser) parseYears(field token) (*yearSet, error) {
	if field.text == "*" {
		return nil, nil
	}
	var years yearSet
	for item := range field.items() {
		v, err := p.parseItem(item)
		if err != nil {
			return nil, err
		}
		for year := v.low - firstYear; year <= v.high-firstYear; year += v.step {
			years[year/64] |= 1 << (year % 64)
		}
	}
	return &years, nil
}

func (s *yearSet) has(year int) bool {
	v := year - firstYear
	return s == nil || year >= firstYear && year <= lastYear && s[v/64]>>(v%64)&1 == 1
}

// from returns the first year of the set that is not before the given one.
func (s *yearSet) from(year int) (int, bool) {
	for ; year <= lastYear; year++ {
		if s.has(year) {
			return year, true
		}
	}
	return 0, false
}
