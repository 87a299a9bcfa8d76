// Package replay reconstructs a payout's [Story] from recorded events alone: the state before and after each
// step, the rules behind the decision, and whether they decide the same again.
//
// With a running ledger, get the story from the client. The root package's Example_replay does that:
//
//	r, err := shop.Replay(ctx, payoutNo)
//	var story replay.Story
//	err = json.Unmarshal(r.Story, &story)
//
// With only a log, call [Tell]. It reads no clock, file, view or vault, so anybody who has the events gets the
// same story, byte for byte.
//
// # Stretches
//
// A story is told from [Stretch] values: parts of the merchant's stream without gaps. One that begins with the
// stream's first event needs nothing else. For a long stream, a stretch can instead begin with an [Opening], the
// ledger's state before its first event. Earlier figures then rest on the ledger's word, as Step.Since says.
package replay
