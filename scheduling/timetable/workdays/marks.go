package workdays

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
)

// These expressions recognize how published lists mark their days, in titles and in categories.
var (
	workingForm    = lazyregexp.New(`(?i)[补補调調上]班|工作日|[（(【\[]班[）)】\]]|^班$|\bwork(ing)?[ -]?days?\b`)
	notWorkingForm = lazyregexp.New(`(?i)不用?上班|停止上班|非工作日|\b(non?|not a)[ -]?(work|business)`)
	businessForm   = lazyregexp.New(`(?i)\bbusiness[ -]?days?\b`)
	offForm        = lazyregexp.New(`[（(]休[）)]`)
	restForm       = lazyregexp.New(`放假|休假|休息`)
	holidayForm    = lazyregexp.New(`(?i)holiday|day off|feiertag|férié|假|法定|^休$|祝日`)
	// noteworthyForm matches the categories of days that a list names although people work on them.
	noteworthyForm = lazyregexp.New(`(?i)^((\w+ ){0,2}observances?|birthdays?|anniversar(y|ies)|solar terms?|seasons?)$|节气|節氣|纪念日`)
	// swappedForm matches a word that is used both for a day off and for the working day that makes up for it.
	swappedForm = lazyregexp.New(`[调調]休`)
	// Google explains, in the language of the list, how observances are hidden.
	observanceForm = lazyregexp.New(`(?i)^observances?\s*($|\n)|^.*\n.*Google.*>`)
	// These three match the kind of a day. A description that only mentions such a word does not match.
	observanceKind = lazyregexp.New(`(?i)^((local|state|regional|national|worldwide|united nations|annual monthly) )?observances?( in .*|, \w+)?$|` +
		`^(season|sporting event|clock change.*)$`)
	regionalKind = lazyregexp.New(`(?i)^public holiday in |^(common )?(local|state|regional|provincial|municipal|cantonal|autonomous community)( \w+)? holiday\b`)
	optionalKind = lazyregexp.New(`(?i)^(optional|restricted|half[ -]day|de facto|jewish|hindu)( \w+)? holiday$|^(christian|muslim|orthodox|silent day|flag day|half day)$`)
	// countForm is the end of "春节 假期 第1天/共9天". Without it the days of one holiday have one name.
	countForm = lazyregexp.New(`\s*第\d+天/共\d+天$`)
)

// categories returns the items of all CATEGORIES properties of the event.
func (e event) categories() (list []string) {
	for _, value := range e["CATEGORIES"] {
		for item := range strings.FieldsFuncSeq(value, func(r rune) bool { return r == ',' || r == '，' }) {
			if item = strings.TrimSpace(item); item != "" {
				list = append(list, item)
			}
		}
	}
	return list
}

// isWorkingCategory rejects a category such as 放假补班, which covers both kinds of days.
func isWorkingCategory(category string) bool {
	return (workingForm().MatchString(category) || businessForm().MatchString(category)) && !isHolidayCategory(category)
}

func isHolidayCategory(category string) bool {
	return holidayForm().MatchString(category) || notWorkingForm().MatchString(category)
}

// isWorkday reports whether the event marks a working day. The title takes precedence over the categories.
func (e event) isWorkday() bool {
	switch summary := e.get("SUMMARY"); {
	case strings.EqualFold(e.get("X-APPLE-SPECIAL-DAY"), "ALTERNATE-WORKDAY"):
		return true
	case e.isMarkedOff() || notWorkingForm().MatchString(summary):
		return false
	case workingForm().MatchString(summary):
		return true
	default:
		return !restForm().MatchString(summary) && slices.ContainsFunc(e.categories(), isWorkingCategory)
	}
}

func (e event) isMarkedOff() bool {
	return strings.EqualFold(e.get("X-APPLE-SPECIAL-DAY"), "WORK-HOLIDAY") || offForm().MatchString(e.get("SUMMARY"))
}

// kind returns the start of the description, where published lists classify a day, as in "Local Observance - …".
func (e event) kind() string {
	line, _, _ := strings.Cut(e.get("DESCRIPTION"), "\n")
	kind, _, _ := strings.Cut(line+" ", " - ")
	return strings.TrimSpace(kind)
}

// hasKind reports whether the kind of the event, or one of its categories, has the given form.
func (e event) hasKind(form *regexp.Regexp) bool {
	return form.MatchString(e.kind()) || slices.ContainsFunc(e.categories(), form.MatchString)
}

// namesOfKind returns the names of the events that have the given kind.
func namesOfKind(events []event, form *regexp.Regexp) (names []string) {
	for _, e := range events {
		if e.hasKind(form) {
			names = append(names, e.name())
		}
	}
	return names
}

// isObservance reports whether the event names a day that is not a day off, such as a solar term.
func (e event) isObservance() bool {
	if observanceKind().MatchString(e.kind()) && !e.isMarkedOff() {
		return true
	}
	categories := e.categories()
	return observanceForm().MatchString(e.get("DESCRIPTION")) || slices.ContainsFunc(categories, observanceForm().MatchString) ||
		slices.ContainsFunc(categories, noteworthyForm().MatchString) && !slices.ContainsFunc(categories, isHolidayCategory) && !e.isMarkedOff()
}

// isSwapped reports whether the event is marked as 调休 without a word that makes it a day off.
func (e event) isSwapped() bool {
	summary := e.get("SUMMARY")
	return (swappedForm().MatchString(summary) || slices.ContainsFunc(e.categories(), swappedForm().MatchString)) &&
		!restForm().MatchString(summary) && !e.isMarkedOff()
}

// name returns the title of the event, or its categories if it has no title.
func (e event) name() string {
	return cleanName(cmp.Or(countForm().ReplaceAllString(e.get("SUMMARY"), ""), strings.Join(e.categories(), ", ")))
}

// doubtfulCategories returns the categories of the days off that are not in a category of holidays. It returns none
// if no event is in such a category, because the categories then do not distinguish days off.
func doubtfulCategories(daysOff []event) (doubtful []string) {
	distinguished := false
	for _, e := range daysOff {
		switch categories := e.categories(); {
		case slices.ContainsFunc(categories, isHolidayCategory):
			distinguished = true
		case len(categories) > 0 && !e.isSwapped() && !e.isMarkedOff():
			doubtful = append(doubtful, cleanName(categories[0]))
		}
	}
	if !distinguished {
		return nil
	}
	return doubtful
}
