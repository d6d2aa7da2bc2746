// Package query answers the questions of operators from one state of the cluster: why a job did not run,
// whether every due time is accounted for, which times are to be made up for, how a night went, and
// whether the cluster is sound.
//
// It changes nothing and knows no HTTP. Questions across jobs read the catalog, those about one job its
// rows. The work of each is bounded, and an answer says where a bound has cut it.
package query
