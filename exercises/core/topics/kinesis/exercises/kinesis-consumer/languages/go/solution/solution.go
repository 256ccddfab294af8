package main

// A worker that reads a Kinesis stream together with others.

import (
	"encoding/json"
	"strings"
)

// leaseLasts is how many milliseconds a lease lasts unless it is renewed.
const leaseLasts = 10_000

// sighting is the counter of another worker's lease, and since when it hasn't changed.
type sighting struct {
	counter int
	since   int64
}

type Worker struct {
	name        string
	kinesis     Kinesis
	leases      LeaseTable
	application Application
	seen        map[string]sighting
	shards      []Shard
	// table is the lease table, as this worker has last scanned or written it.
	table map[string]*Lease
}

func NewWorker(name string, send Send) *Worker {
	return &Worker{
		name:        name,
		kinesis:     Kinesis{send},
		leases:      LeaseTable{send},
		application: Application{send},
		seen:        map[string]sighting{},
		table:       map[string]*Lease{},
	}
}

// Run reads records for as long as the worker lives.
func (w *Worker) Run() {
	for {
		// If the refresh is throttled, the worker uses what it knows, so its leases are still renewed.
		_ = w.refresh()
		w.readShards()
		Sleep(500)
	}
}

func (w *Worker) refresh() error {
	shards, err := w.kinesis.ListShards()
	if err != nil {
		return err
	}
	w.shards = shards
	known, err := w.leases.Scan()
	if err != nil {
		return err
	}
	for index := range known {
		w.table[known[index].LeaseKey] = &known[index]
	}
	return nil
}

func (w *Worker) readShards() {
	shards, leases := w.shards, w.table
	// A shard that is no longer listed has no records left.
	hasRecords := map[string]bool{}
	for _, shard := range shards {
		lease := leases[shard.ShardID]
		hasRecords[shard.ShardID] = lease == nil || lease.Checkpoint != ShardEnd
	}
	for _, shard := range shards {
		areParentsDone := !hasRecords[shard.ParentShardID] && !hasRecords[shard.AdjacentParentShardID]
		if hasRecords[shard.ShardID] && areParentsDone && w.mayTake(leases[shard.ShardID]) {
			// If AWS refuses a call, the next round retries it.
			_ = w.readShard(shard.ShardID, leases[shard.ShardID])
		}
	}
}

// readShard takes a lease or renews it with one write. If another worker was faster, that fails, and nothing is read.
func (w *Worker) readShard(shard string, before *Lease) error {
	lease := Lease{LeaseKey: shard, LeaseOwner: w.name, LeaseCounter: 1, Checkpoint: TrimHorizon}
	if before != nil {
		lease.LeaseCounter = before.LeaseCounter + 1
		lease.Checkpoint = before.Checkpoint
	}
	if err := w.write(lease, before); err != nil {
		return err
	}
	input := GetShardIteratorInput{ShardID: shard, ShardIteratorType: TrimHorizon}
	if lease.Checkpoint != TrimHorizon {
		input.ShardIteratorType = AfterSequenceNumber
		input.StartingSequenceNumber = lease.Checkpoint
	}
	iterator, err := w.kinesis.GetShardIterator(input)
	if err != nil {
		return err
	}
	output, err := w.kinesis.GetRecords(iterator)
	if err != nil {
		return err
	}
	next := lease
	next.LeaseCounter++
	for _, record := range output.Records {
		if err := w.application.Handle(record); err != nil {
			return err
		}
		next.Checkpoint = record.SequenceNumber
	}
	if output.NextShardIterator == "" {
		next.Checkpoint = ShardEnd
	}
	if next.Checkpoint == lease.Checkpoint {
		return nil
	}
	return w.write(next, &lease)
}

func (w *Worker) write(lease Lease, before *Lease) error {
	if err := w.leases.Put(lease, before); err != nil {
		return err
	}
	w.table[lease.LeaseKey] = &lease
	return nil
}

// mayTake measures how long it has seen no change, because workers' clocks may differ.
func (w *Worker) mayTake(lease *Lease) bool {
	if lease == nil || lease.LeaseOwner == w.name {
		return true
	}
	last, isKnown := w.seen[lease.LeaseKey]
	if isKnown && last.counter == lease.LeaseCounter {
		return Now()-last.since > leaseLasts
	}
	w.seen[lease.LeaseKey] = sighting{lease.LeaseCounter, Now()}
	return false
}

func main() { Run(NewWorker) }

// Kinesis, the lease table and the application. Everything below is finished, and its names are those of AWS.

type Shard struct {
	ShardID string `json:"ShardId"`
	// ParentShardID is the shard that this one came from, or "". A merged one came from two.
	ParentShardID         string `json:"ParentShardId"`
	AdjacentParentShardID string `json:"AdjacentParentShardId"`
}

type Record struct {
	SequenceNumber string `json:"SequenceNumber"` // Grows within a shard.
	PartitionKey   string `json:"PartitionKey"`
	Data           string `json:"Data"`
}

type Lease struct {
	// LeaseKey is the id of the shard.
	LeaseKey string
	// LeaseOwner is the name of the worker that has it.
	LeaseOwner string
	// LeaseCounter has to grow with each write, so that others see that the worker is alive.
	LeaseCounter int
	// Checkpoint is where to go on: TrimHorizon for the beginning, the sequence number of the last record that was handled,
	// or ShardEnd.
	Checkpoint string
}

const (
	TrimHorizon         = "TRIM_HORIZON"
	AfterSequenceNumber = "AFTER_SEQUENCE_NUMBER"
	ShardEnd            = "SHARD_END"
)

// APIError says that AWS has refused a call.
type APIError struct {
	Code    string // Such as ProvisionedThroughputExceededException.
	Message string
}

func (e APIError) Error() string { return e.Message }

// Send carries out a call.
type Send func(action string, input any) (any, error)

type Kinesis struct {
	send Send
}

// ListShards returns all shards whose records can still be read, closed ones included.
// It can be throttled, like every call.
func (k Kinesis) ListShards() ([]Shard, error) {
	output, err := call[struct{ Shards []Shard }](k.send, "ListShards", nil)
	return output.Shards, err
}

type GetShardIteratorInput struct {
	ShardID           string `json:"ShardId"`
	ShardIteratorType string `json:"ShardIteratorType"`
	// StartingSequenceNumber belongs to AfterSequenceNumber.
	StartingSequenceNumber string `json:"StartingSequenceNumber,omitempty"`
}

// GetShardIterator may fail with a ProvisionedThroughputExceededException.
func (k Kinesis) GetShardIterator(input GetShardIteratorInput) (string, error) {
	output, err := call[struct{ ShardIterator string }](k.send, "GetShardIterator", input)
	return output.ShardIterator, err
}

type GetRecordsOutput struct {
	Records []Record
	// NextShardIterator is "" after the last record of a closed shard. An open one always has a next iterator, also when
	// there is nothing new.
	NextShardIterator string
}

// GetRecords returns up to ten records. It fails with a ProvisionedThroughputExceededException after more than five
// calls a second for a shard, and with an ExpiredIteratorException for an iterator that is five minutes old.
func (k Kinesis) GetRecords(shardIterator string) (GetRecordsOutput, error) {
	return call[GetRecordsOutput](k.send, "GetRecords", map[string]string{"ShardIterator": shardIterator})
}

// LeaseTable is a table in DynamoDB that all workers share, with one lease for each shard.
type LeaseTable struct {
	send Send
}

// Scan returns all leases. It can be throttled, like every call.
func (t LeaseTable) Scan() ([]Lease, error) {
	return call[[]Lease](t.send, "Scan", nil)
}

// Put writes a lease, if its counter in the table is still that of the lease before. Nil expects that there is none
// yet. If the table has another one, Put fails with a ConditionalCheckFailedException. It may also fail with a
// ProvisionedThroughputExceededException.
func (t LeaseTable) Put(lease Lease, before *Lease) error {
	input := map[string]any{"lease": lease, "expectedCounter": nil}
	if before != nil {
		input["expectedCounter"] = before.LeaseCounter
	}
	_, err := call[any](t.send, "PutItem", input)
	return err
}

// Application is what the records are for.
type Application struct {
	send Send
}

// Handle handles one record. It may be called again for the same one.
func (a Application) Handle(record Record) error {
	_, err := call[any](a.send, "handle", record)
	return err
}

func call[Output any](send Send, action string, input any) (Output, error) {
	var output Output
	answer, err := send(action, input)
	if err != nil {
		code, _, _ := strings.Cut(err.Error(), ":")
		return output, APIError{code, err.Error()}
	}
	text, err := json.Marshal(answer)
	if err != nil {
		return output, err
	}
	return output, json.Unmarshal(text, &output)
}
