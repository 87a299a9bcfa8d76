package kurrenttest

import "google.golang.org/protobuf/proto"

// What a test can do to the servers, in the role of an administrator or another application.

// change runs a function on the log and wakes the subscriptions.
func (f *Fake) change(do func(*log)) {
	f.mu.Lock()
	defer f.mu.Unlock()
	do(f.log)
	close(f.grown)
	f.grown = make(chan struct{})
}

// Write appends an event of another application and returns its position.
func (f *Fake) Write(stream, eventType, data string) (position uint64) {
	f.change(func(l *log) { position = l.add(stream, newEvent(eventType, data)).GetCommitPosition() })
	return position
}

// SetMetadata replaces a stream's metadata, such as {"$maxCount":1}.
func (f *Fake) SetMetadata(stream, json string) { f.Write("$$"+stream, "$metadata", json) }

// Delete soft-deletes a stream. Its events stay in $all. Recorded: "soft delete".
func (f *Fake) Delete(stream string) {
	f.change(func(l *log) { l.truncateBefore(stream, deleted) })
}

// Tombstone deletes a stream for good. Recorded: "hard delete".
func (f *Fake) Tombstone(stream string) {
	f.change(func(l *log) { l.add(stream, newEvent("$streamDeleted", "")).StreamRevision = deleted })
}

// Scavenge removes deleted and truncated events from $all, except the last one of each stream.
// Their positions remain valid places to start a read.
func (f *Fake) Scavenge() {
	f.change(func(l *log) {
		for stream, indexes := range l.streams {
			first, all := l.firstVisible(stream), l.tombstoned(stream)
			for revision, i := range indexes[:len(indexes)-1] {
				l.records[i].scavenged = l.records[i].scavenged || all || int64(revision) < first
			}
		}
	})
}

// Damage replaces the data and the metadata of a stored event.
func (f *Fake) Damage(stream string, revision int, replace func(data, metadata []byte) (newData, newMetadata []byte)) {
	f.change(func(l *log) {
		r := &l.records[l.streams[stream][revision]]
		e := proto.CloneOf(r.recorded)
		e.Data, e.CustomMetadata = replace(e.Data, e.CustomMetadata)
		r.recorded = e
	})
}

// LagReads hides the newest record from the next reads of its stream. The server checks an
// append against revisions that readers do not see yet (IndexWriter.cs, GetStreamLastEventNumber).
func (f *Fake) LagReads(reads int) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.lag = reads
}

// Copy is the log as it is now.
type Copy struct{ log *log }

// Copy takes one.
func (f *Fake) Copy() Copy {
	f.mu.Lock()
	defer f.mu.Unlock()
	return Copy{f.log.clone()}
}

// Restore puts an old log back.
func (f *Fake) Restore(c Copy) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.log = c.log.clone()
}
