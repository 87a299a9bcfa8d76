// Package swarm drives a compiled amends from outside with randomly drawn actions, and judges it by
// what its banks, consumers and users saw. It imports none of the product's rules or types.
//
// A seed fixes the set-up and the actions, but not the timing of the processes. Promises therefore
// hold for every timing, and a fault that is a race may need several runs of its seed.
//
// # Adding an action
//
//  1. Write the action as a method of world, the type that holds a run's state. Before the action changes
//     anything, choose its target with w.payout or choose, and state its preconditions with w.need, which
//     skips the action unless they hold.
//  2. Use w.must for a request that must succeed, and w.api or w.browser for one that may be refused.
//     Describe the action with w.note.
//  3. Record what later actions should expect. For example, set a claim link's field void if the link must
//     no longer pay. Report a wrong response with w.broke.
//  4. Add a row to actions.go. Set limit if the action is costly, and recent if the oldest binary that
//     -upgrade accepts lacks it.
//
// A new action changes every seed's sequence, so write an ordinary test for a bug instead of keeping its seed.
package swarm
