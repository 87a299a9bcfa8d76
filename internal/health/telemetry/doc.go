// Package telemetry makes metrics and traces of what the machine's parts do: commands,
// appends, views, dispatchers, rails and text messages. The parts know nothing of it;
// they tell an observer, and are wrapped, where the service asks for that.
//
// Metrics are Prometheus's; traces are OpenTelemetry's, and off unless an exporter is
// named. Neither has a code, a token, a phone, a customer or a note in it: of a request
// only ids, names of commands and rules, and figures.
//
// # Traces across what is not waited for
//
// A payout is paid by parts that follow the log: the request is answered before the
// rail is called. Commands are therefore remembered by the ids of their events, with
// their span, in a table of bounded size; whoever handles an event finds the span that
// led to it there and goes on below it. After a restart, or when the table has
// forgotten, the trace's id follows from the event's id instead, so that everything
// that any process does about it is one trace again.
package telemetry
