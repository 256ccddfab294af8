package main

// A worker that reads a Kinesis stream together with others.

import (
	"encoding/json"
	"strings"
)

type Worker struct {
	name        string
	kinesis     Kinesis
	leases      LeaseTable
	application Application
}

func NewWorker(name string, send Send) *Worker {
	return &Worker{name: name, kinesis: Kinesis{send}, leases: LeaseTable{send}, application: Application{send}}
}

// Run reads records for as long as the worker lives.
func (w *Worker) Run() error {
	// This works for a single worker that never stops, with shards that never change.
	shards, err := w.kinesis.ListShards()
	if err != nil {
		return err
	}
	iterators := make([]string, len(shards))
	for index, shard := range shards {
		input := GetShardIteratorInput{ShardID: shard.ShardID, ShardIteratorType: TrimHorizon}
		if iterators[index], err = w.kinesis.GetShardIterator(input); err != nil {
			return err
		}
	}
	for {
		for index, iterator := range iterators {
			output, err := w.kinesis.GetRecords(iterator)
			if err != nil {
				return err
			}
			for _, record := range output.Records {
				if err := w.application.Handle(record); err != nil {
					return err
				}
			}
			if output.NextShardIterator != "" {
				iterators[index] = output.NextShardIterator
			}
		}
		Sleep(500)
	}
}

// The tests get your constructor from here.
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
