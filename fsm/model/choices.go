package model

import (
	"slices"
	"strings"
)

// choices lists the values of the attributes of jobs and receivers that accept one of a few words.
var choices = map[string][]string{
	"absent_nodes":      {AbsentSkip, AbsentFail, AbsentWait},
	"after_when":        {AfterAll, AfterAny, AfterSameDay},
	"day_match":         {"either", "both"},
	"driver":            Drivers(),
	"isolation":         {IsolationPidns},
	"items_format":      {ItemsJSON, ItemsLines, ItemsAuto},
	"language":          {LanguageEnglish, LanguageChinese},
	"misfire":           {MisfireSkip, MisfireLast, MisfireAll},
	"on_idle":           {OnIdleStop, OnIdleAlert},
	"on_node_loss":      {OnLossRestart, OnLossFail, OnLossSkip, OnLossWait},
	"operator":          {OpEqual, OpNotEqual, OpIn, OpRegexp, OpVersion},
	"otherwise":         {OtherwiseSkip, OtherwiseNext, OtherwisePrevious},
	"overlap":           OverlapPolicies(),
	"placement":         {PlaceByWeight, PlaceLeastLoaded},
	"make_up":           {MakeUpKeep, MakeUpAgain, MakeUpNextRun},
	"pull":              {PullMissing, PullAlways, PullNever},
	"region_policy":     {RegionPrefer, RegionRequire},
	"routing":           Routings(),
	"run_if":            {RunIfAllSuccess, RunIfAllDone, RunIfAnyFailed, RunIfNoneFailed, RunIfSuccessOrSkipped},
	"script_references": {ReferencesQuoted, ReferencesPasted},
	"tls":               {MailStartTLS, MailImplicit, MailNoTLS},
	"type":              {ParamString, ParamNumber, ParamBool},
}

// Choices returns the words that an attribute of a job or a receiver accepts, or nil if it has no such list.
func Choices(attribute string) []string { return slices.Clone(choices[attribute]) }

// choice checks the value of the attribute that ends the path.
func (v *validator) choice(path, value string) {
	if value == "" {
		return
	}
	attribute := path[strings.LastIndexByte(path, ' ')+1:]
	accepted := choices[attribute]
	if !slices.Contains(accepted, value) {
		v.add(path, "%q: use one of %s", value, strings.Join(accepted, ", "))
	}
}
