package main

import (
	"flag"
	"fmt"
	"slices"
)

// bug is an integration error that the flag -bug plants. bugs.yaml has a scenario for each.
type bug string

const (
	sendBeforePersist   bug = "send-before-persist"   // sends messages before the log and the vote are durable
	hardStateNotSaved   bug = "hardstate-not-saved"   // forgets the term and the vote in a crash
	voteNotSaved        bug = "vote-not-saved"        // forgets the vote in a crash
	hardStateFirst      bug = "hardstate-first"       // writes the commit index before the entries that it covers
	noTruncate          bug = "no-truncate"           // leaves the tail of an overwritten log on disk
	applyUncommitted    bug = "apply-uncommitted"     // executes entries as soon as they are appended
	noDedup             bug = "no-dedup"              // executes a duplicated command again
	snapshotNotApplied  bug = "snapshot-not-applied"  // stores a received snapshot but keeps the old state
	snapshotNotReported bug = "snapshot-not-reported" // never calls ReportSnapshot
	readBeforeApply     bug = "read-before-apply"     // responds to a read before the read index is applied
	leaderReads         bug = "leader-reads"          // lets a leader respond to reads without ReadIndex
	localReads          bug = "local-reads"           // lets every node respond to reads without ReadIndex
)

var bugs = []bug{
	sendBeforePersist, hardStateNotSaved, voteNotSaved, hardStateFirst, noTruncate, applyUncommitted, noDedup,
	snapshotNotApplied, snapshotNotReported, readBeforeApply, leaderReads, localReads,
}

var planted bug

func init() {
	flag.Func("bug", "an integration error to plant", func(name string) error {
		if planted = bug(name); name != "none" && !slices.Contains(bugs, planted) {
			return fmt.Errorf("expected none or one of %v", bugs)
		}
		return nil
	})
}
