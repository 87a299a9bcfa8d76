// Package clock tells the time: the real one, or one that a test moves by hand.
// Code that decides or stores a time takes a Clock; nothing else reads the wall
// clock.
//
// Start with clock.go. The subpackage localday assigns instants to days, backoff computes the delays of
// retries, and patience long timeouts.
//
// This folder is in the layer ground, and may import only other folders of the ground.
package clock
