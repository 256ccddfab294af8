package main

// Gives each life its own copy of the solution's package-level tables, because a crash has to erase them too. Learners
// don't get this file, because only the grader's builds have the package that it imports.

import (
	dsimVariables "dsim/variables"
	"reflect"
	"unsafe"
)

// dsimInitialValues are those that the variables had before the first life.
var dsimInitialValues []reflect.Value

func init() { dsimSwapVariables = dsimSwapValues }

// dsimSwapValues keeps the variables' values with the life that has run, and sets those of the next one.
func dsimSwapValues(previous, next *dsimLife) {
	if len(dsimVariables.All) == 0 || previous == next {
		return
	}
	present := make([]reflect.Value, len(dsimVariables.All))
	for index, pointer := range dsimVariables.All {
		present[index] = dsimShallowCopy(reflect.ValueOf(pointer).Elem())
	}
	if previous == nil {
		dsimInitialValues = present
	} else {
		previous.variables = present
	}
	if next.variables == nil {
		next.variables = dsimDeepCopies(dsimInitialValues)
	}
	for index, pointer := range dsimVariables.All {
		reflect.ValueOf(pointer).Elem().Set(next.variables[index])
	}
}

func dsimShallowCopy(value reflect.Value) reflect.Value {
	copied := reflect.New(value.Type()).Elem()
	copied.Set(value)
	return copied
}

// dsimReference identifies a map, a slice or the target of a pointer.
type dsimReference struct {
	address uintptr
	kind    reflect.Type
	length  int
}

// dsimCopier remembers its copies, so that values which were the same object stay so.
type dsimCopier map[dsimReference]reflect.Value

func dsimDeepCopies(values []reflect.Value) []reflect.Value {
	copier := dsimCopier{}
	// A pointer to a variable keeps pointing there.
	for _, each := range dsimVariables.All {
		pointer := reflect.ValueOf(each)
		copier[dsimReference{pointer.Pointer(), pointer.Type(), 0}] = pointer
	}
	copies := make([]reflect.Value, len(values))
	for index, value := range values {
		copies[index] = copier.copyOf(value)
	}
	return copies
}

func (c dsimCopier) copyOf(value reflect.Value) reflect.Value {
	copied := dsimShallowCopy(value)
	c.detach(copied)
	return copied
}

// detach replaces everything that a value refers to with a copy.
func (c dsimCopier) detach(value reflect.Value) {
	switch value.Kind() {
	case reflect.Array:
		c.detachItems(value)
	case reflect.Struct:
		for index := 0; index < value.NumField() && !dsimIsOfLibrary(value.Type()); index++ {
			// Only through its address can a field without a capital be set.
			field := value.Field(index)
			c.detach(reflect.NewAt(field.Type(), unsafe.Pointer(field.UnsafeAddr())).Elem())
		}
	case reflect.Interface:
		if !value.IsNil() {
			value.Set(c.copyOf(value.Elem()))
		}
	case reflect.Pointer, reflect.Slice, reflect.Map:
		if !value.IsNil() && !(value.Kind() == reflect.Pointer && dsimIsOfLibrary(value.Type().Elem())) {
			value.Set(c.copyOfTarget(value))
		}
	}
}

func (c dsimCopier) detachItems(list reflect.Value) {
	for index := 0; index < list.Len(); index++ {
		c.detach(list.Index(index))
	}
}

func (c dsimCopier) copyOfTarget(value reflect.Value) reflect.Value {
	key := dsimReference{value.Pointer(), value.Type(), 0}
	if value.Kind() == reflect.Slice {
		key.length = value.Len()
	}
	if known, ok := c[key]; ok {
		return known
	}
	switch value.Kind() {
	case reflect.Pointer:
		c[key] = dsimShallowCopy(value.Elem()).Addr()
		c.detach(c[key].Elem())
	case reflect.Slice:
		c[key] = reflect.MakeSlice(value.Type(), value.Len(), value.Cap())
		reflect.Copy(c[key], value)
		c.detachItems(c[key])
	default:
		c[key] = reflect.MakeMap(value.Type())
		for entries := value.MapRange(); entries.Next(); {
			c[key].SetMapIndex(c.copyOf(entries.Key()), c.copyOf(entries.Value()))
		}
	}
	return c[key]
}

// dsimIsOfLibrary says whether a type is the standard library's. Its values stay shared, since some, such as io.EOF,
// are known by their address.
func dsimIsOfLibrary(kind reflect.Type) bool {
	return kind.PkgPath() != "" && !dsimIsOwn(kind.PkgPath())
}
