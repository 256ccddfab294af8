package main

// The saga's orchestrator as people write Go at work: with a logger, a mutex, a wait group and tables.

import (
	"fmt"
	"io"
	"log"
	"math"
	"sync"
)

var (
	actions       = []string{"charge", "reserve", "ship", "deduct"}
	compensations = map[string]string{"charge": "refund", "reserve": "release"}
)

type Call func(action, order, key string) (string, error)

type Order struct {
	Done    []string `json:"done"`
	Undoing bool     `json:"undoing"`
}

type Orchestrator struct {
	call   Call
	store  *Store
	logger *log.Logger
	locks  map[string]*sync.Mutex
}

func NewOrchestrator(call Call, store *Store) *Orchestrator {
	return &Orchestrator{call, store, log.New(io.Discard, "saga: ", 0), map[string]*sync.Mutex{}}
}

func (o *Orchestrator) Place(name string) string {
	if o.locks[name] == nil {
		o.locks[name] = &sync.Mutex{}
	}
	o.locks[name].Lock()
	defer o.locks[name].Unlock()
	var order Order
	if !o.store.Get("orders/"+name, &order) {
		o.store.Set("pending", append(o.pendingWithout(name), name))
		o.save(name, order)
	}
	for !order.Undoing && len(order.Done) < len(actions) {
		if action := actions[len(order.Done)]; o.send(action, name) == "refused" {
			order.Undoing = true
		} else {
			order.Done = append(order.Done, action)
		}
		o.save(name, order)
	}
	for order.Undoing && len(order.Done) > 0 {
		last := len(order.Done) - 1
		o.send(compensations[order.Done[last]], name)
		order.Done = order.Done[:last]
		o.save(name, order)
	}
	o.store.Set("pending", o.pendingWithout(name))
	if order.Undoing {
		return "cancelled"
	}
	return "completed"
}

func (o *Orchestrator) Recover() {
	var group sync.WaitGroup
	for _, name := range o.pendingWithout("") {
		name := name
		group.Add(1)
		Go(func() {
			defer group.Done()
			o.Place(name)
		})
	}
	group.Wait()
}

func (o *Orchestrator) pendingWithout(name string) []string {
	var all, others []string
	o.store.Get("pending", &all)
	for _, each := range all {
		if each != name {
			others = append(others, each)
		}
	}
	return others
}

func (o *Orchestrator) save(name string, order Order) {
	o.store.Set("orders/"+name, order)
	o.store.Sync()
}

func (o *Orchestrator) send(action, name string) string {
	for delay := 20.0; ; delay = math.Min(2*delay, 2000) {
		reply, err := o.call(action, name, fmt.Sprintf("%s:%s", name, action))
		if err == nil {
			return reply
		}
		o.logger.Printf("%s for %s failed: %v", action, name, err)
		Sleep(delay)
	}
}

func main() { Run(NewOrchestrator) }
