package workdays

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/rickar/cal/v2"
	"github.com/rickar/cal/v2/at"
	"github.com/rickar/cal/v2/au"
	"github.com/rickar/cal/v2/be"
	"github.com/rickar/cal/v2/bg"
	"github.com/rickar/cal/v2/br"
	"github.com/rickar/cal/v2/ca"
	"github.com/rickar/cal/v2/ch"
	"github.com/rickar/cal/v2/cy"
	"github.com/rickar/cal/v2/cz"
	"github.com/rickar/cal/v2/de"
	"github.com/rickar/cal/v2/dk"
	"github.com/rickar/cal/v2/ecb"
	"github.com/rickar/cal/v2/ee"
	"github.com/rickar/cal/v2/es"
	"github.com/rickar/cal/v2/fi"
	"github.com/rickar/cal/v2/fr"
	"github.com/rickar/cal/v2/gb"
	"github.com/rickar/cal/v2/gr"
	"github.com/rickar/cal/v2/hr"
	"github.com/rickar/cal/v2/hu"
	"github.com/rickar/cal/v2/ie"
	"github.com/rickar/cal/v2/is"
	"github.com/rickar/cal/v2/it"
	"github.com/rickar/cal/v2/jp"
	"github.com/rickar/cal/v2/lt"
	"github.com/rickar/cal/v2/lu"
	"github.com/rickar/cal/v2/lv"
	"github.com/rickar/cal/v2/mt"
	"github.com/rickar/cal/v2/nc"
	"github.com/rickar/cal/v2/nl"
	"github.com/rickar/cal/v2/no"
	"github.com/rickar/cal/v2/nz"
	"github.com/rickar/cal/v2/pl"
	"github.com/rickar/cal/v2/pt"
	"github.com/rickar/cal/v2/ro"
	"github.com/rickar/cal/v2/rs"
	"github.com/rickar/cal/v2/se"
	"github.com/rickar/cal/v2/si"
	"github.com/rickar/cal/v2/sk"
	"github.com/rickar/cal/v2/us"
	"github.com/rickar/cal/v2/za"
)

// countries has the lists of the library, but for those that are wrong on several days of each year: they
// lack lunar or regional holidays, or the moves that the law prescribes.
var countries = sync.OnceValue(func() map[string][]*cal.Holiday {
	cal.DefaultLoc = time.UTC // not the machine's zone, which may skip a midnight
	return map[string][]*cal.Holiday{
		"AT": at.Holidays, "AU-ACT": au.HolidaysACT, "AU-NSW": au.HolidaysNSW, "AU-NT": au.HolidaysNT, "AU-QLD": au.HolidaysQLD,
		"AU-SA": au.HolidaysSA, "AU-TAS": au.HolidaysTAS, "AU-VIC": au.HolidaysVIC, "AU-WA": au.HolidaysWA, "BE": be.Holidays,
		"BG": bg.Holidays, "BR": br.Holidays, "CA": ca.Holidays, "CH-ZH": ch.HolidaysZH, "CH-BE": ch.HolidaysBE,
		"CH-UR": ch.HolidaysUR, "CH-SZ": ch.HolidaysSZ, "CH-NW": ch.HolidaysNW, "CH-BS": ch.HolidaysBS, "CH-SH": ch.HolidaysSH,
		"CH-AR": ch.HolidaysAR, "CH-AI": ch.HolidaysAI, "CH-SG": ch.HolidaysSG, "CH-AG": ch.HolidaysAG, "CH-TG": ch.HolidaysTG,
		"CH-VS": ch.HolidaysVS, "CY": cy.Holidays, "CZ": cz.Holidays, "DE": de.Holidays, "DE-BW": de.HolidaysBW,
		"DE-BY": de.HolidaysBY, "DE-BE": de.HolidaysBE, "DE-BB": de.HolidaysBB, "DE-HB": de.HolidaysHB, "DE-HH": de.HolidaysHH,
		"DE-HE": de.HolidaysHE, "DE-MV": de.HolidaysMV, "DE-NI": de.HolidaysNI, "DE-NW": de.HolidaysNW, "DE-RP": de.HolidaysRP,
		"DE-SL": de.HolidaysSL, "DE-SN": de.HolidaysSN, "DE-ST": de.HolidaysST, "DE-SH": de.HolidaysSH, "DE-TH": de.HolidaysTH,
		"DK": dk.Holidays, "ECB": ecb.Holidays, "EE": ee.Holidays, "ES": es.Holidays, "FI": fi.Holidays,
		"FR": fr.Holidays, "GB": gb.Holidays, "GR": gr.Holidays, "HR": hr.Holidays, "HU": hu.Holidays,
		"IE": ie.Holidays, "IS": is.Holidays, "IT": it.Holidays, "JP": jp.Holidays, "LT": lt.Holidays,
		"LU": lu.Holidays, "LV": lv.Holidays, "MT": mt.Holidays, "NC": nc.Holidays, "NL": nl.Holidays,
		"NO": no.Holidays, "NZ": nz.Holidays, "PL": pl.Holidays, "PT": pt.Holidays, "RO": ro.Holidays,
		"RS": rs.Holidays, "SE": se.Holidays, "SI": si.Holidays, "SK": sk.Holidays, "US": us.Holidays,
		"ZA": za.Holidays,
	}
})

// holidaysOf returns none for the empty code.
func holidaysOf(code string) ([]*cal.Holiday, error) {
	if holidays, known := countries()[code]; known || code == "" {
		return holidays, nil
	}
	country, _, _ := strings.Cut(code, "-")
	if country == "CN" {
		return nil, errors.New(`the days off and make-up working days of China are published each year: give that list, as in files = ["2027.json"]`)
	}
	var all, regions []string
	for _, known := range slices.Sorted(maps.Keys(countries())) {
		of, _, _ := strings.Cut(known, "-")
		if all = append(all, of); of == country {
			regions = append(regions, known)
		}
	}
	if len(regions) == 0 {
		regions = slices.Compact(all)
	}
	return nil, fmt.Errorf("%q is not known: use one of %s, or give the days as lists or files", code, strings.Join(regions, ", "))
}

// countryDays returns the holidays of a year, and some of the years around it: New Year's Day may be
// observed in December.
func countryDays(holidays []*cal.Holiday, year int) []period {
	var days []period
	for _, shared := range holidays {
		for y := year - 1; y <= year+1; y++ {
			if y != year && shared.Observed == nil {
				continue
			}
			holiday := *shared // some of the library's functions write to it
			actual, observed := holiday.Calc(y)
			if actual.IsZero() {
				continue
			}
			days = append(days, period{from: date(observed.Date()), to: date(observed.Date()), name: holiday.Name})
			// One on a weekend gets a second day; one on another day is moved.
			if weekday := actual.Weekday(); weekday == time.Saturday || weekday == time.Sunday {
				days = append(days, period{from: date(actual.Date()), to: date(actual.Date()), name: holiday.Name})
			}
		}
	}
	return days
}
