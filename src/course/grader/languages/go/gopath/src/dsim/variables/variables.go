// Package variables gives each life its own values of the solution's package-level variables, because a crash has to
// erase them too, and Go can't initialize a package twice.
package variables

import "reflect"

// File is a source file of the solution.
type File struct {
	// Path is empty if the solution doesn't seem to need the file, so that nothing in it is refused.
	Path string
	// Variables has a pointer to each of the file's package-level variables, by name.
	Variables map[string]any
}

// Files is filled by code that the grader generates.
var Files []File

// Refusal is a line that the solution has to change.
type Refusal struct {
	Path    string
	Line    int
	Message string
}

// FindRefusals is set by the package refusals. Only a solution with variables imports that, because it takes time to build.
var FindRefusals = func() []Refusal { return nil }

// Memory is the variables, and everything that they lead to through pointers and slices. Its cells are overwritten in
// place, so every pointer keeps its identity, even one inside a closure or a library's wrapper.
type Memory struct {
	cells   []reflect.Value
	initial Snapshot
}

// Snapshot has a life's value for each cell.
type Snapshot = []reflect.Value

// NewMemory takes the present values for those with which every life begins.
func NewMemory() *Memory {
	memory, seen := &Memory{}, map[reference]bool{}
	for _, file := range Files {
		for _, pointer := range file.Variables {
			walk(reflect.ValueOf(pointer), seen, func(value reflect.Value) {
				if value.Kind() == reflect.Pointer || value.Kind() == reflect.Slice {
					cell := targetOf(value)
					memory.cells, memory.initial = append(memory.cells, cell), append(memory.initial, shallowCopy(cell))
				}
			})
		}
	}
	return memory
}

// Begin returns the values for a new life.
func (m *Memory) Begin() Snapshot {
	copier, snapshot := mapCopier{}, make(Snapshot, len(m.initial))
	for index, value := range m.initial {
		snapshot[index] = copier.copyOf(value)
	}
	return snapshot
}

func (m *Memory) Save(snapshot Snapshot) {
	for index, cell := range m.cells {
		snapshot[index].Set(cell)
	}
}

func (m *Memory) Restore(snapshot Snapshot) {
	for index, cell := range m.cells {
		cell.Set(snapshot[index])
	}
}

// mapCopier gives a life its own maps, which would take too long to overwrite whenever another node runs. It remembers
// its copies, so that two references to one map stay so.
type mapCopier map[uintptr]reflect.Value

func (c mapCopier) copyOf(value reflect.Value) reflect.Value {
	copied := shallowCopy(value)
	c.replaceMaps(copied)
	return copied
}

func (c mapCopier) replaceMaps(value reflect.Value) {
	switch value.Kind() {
	case reflect.Array:
		for index := 0; index < value.Len() && !isScalar(value.Type().Elem()); index++ {
			c.replaceMaps(value.Index(index))
		}
	case reflect.Struct:
		for index := 0; index < value.NumField(); index++ {
			// Only through its address can a field without a capital be set.
			c.replaceMaps(targetOf(value.Field(index).Addr()))
		}
	case reflect.Interface:
		if !value.IsNil() {
			value.Set(c.copyOf(value.Elem()))
		}
	case reflect.Map:
		if !value.IsNil() {
			value.Set(c.copyOfMap(value).Convert(value.Type()))
		}
	}
}

func (c mapCopier) copyOfMap(original reflect.Value) reflect.Value {
	copied, isKnown := c[original.Pointer()]
	if !isKnown {
		copied = reflect.MakeMapWithSize(original.Type(), original.Len())
		c[original.Pointer()] = copied
		for entries := original.MapRange(); entries.Next(); {
			copied.SetMapIndex(entries.Key(), c.copyOf(entries.Value()))
		}
	}
	return copied
}

func shallowCopy(value reflect.Value) reflect.Value {
	copied := reflect.New(value.Type()).Elem()
	copied.Set(value)
	return copied
}
