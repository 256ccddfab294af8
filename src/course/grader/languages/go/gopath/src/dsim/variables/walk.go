package variables

import "reflect"

// reference identifies a map, or the target of a pointer or a slice.
type reference struct {
	address  uintptr
	kind     reflect.Type
	capacity int
}

// Walk visits a value and everything that it leads to, except for nil and for what all lives share.
func Walk(value any, visit func(reflect.Value)) {
	walk(reflect.ValueOf(value), map[reference]bool{}, visit)
}

func walk(value reflect.Value, seen map[reference]bool, visit func(reflect.Value)) {
	switch value.Kind() {
	case reflect.Array:
		for index := 0; index < value.Len() && !isScalar(value.Type().Elem()); index++ {
			walk(value.Index(index), seen, visit)
		}
	case reflect.Struct:
		for index := 0; index < value.NumField() && !IsShared(value.Type()); index++ {
			walk(value.Field(index), seen, visit)
		}
	case reflect.Interface:
		walk(value.Elem(), seen, visit)
	case reflect.Chan, reflect.Func, reflect.UnsafePointer:
		if !value.IsNil() {
			visit(value)
		}
	case reflect.Map:
		if isNew(value, seen) {
			for entries := value.MapRange(); entries.Next(); {
				walk(entries.Key(), seen, visit)
				walk(entries.Value(), seen, visit)
			}
		}
	case reflect.Pointer, reflect.Slice:
		if !IsShared(value.Type()) && isNew(value, seen) {
			visit(value)
			walk(targetOf(value), seen, visit)
		}
	}
}

func isNew(value reflect.Value, seen map[reference]bool) bool {
	key := reference{value.Pointer(), value.Type(), 0}
	if value.Kind() == reflect.Slice {
		key.capacity = value.Cap()
	}
	wasSeen := seen[key]
	seen[key] = true
	return !wasSeen && !value.IsNil()
}

// targetOf returns what a pointer points to, or the whole array behind a slice, in a form that can be set.
func targetOf(value reflect.Value) reflect.Value {
	kind := value.Type().Elem()
	if value.Kind() == reflect.Slice {
		kind = reflect.ArrayOf(value.Cap(), kind)
	}
	return reflect.NewAt(kind, value.UnsafePointer()).Elem()
}

func isScalar(kind reflect.Type) bool {
	return kind.Kind() <= reflect.Complex128 || kind.Kind() == reflect.String
}

// IsShared says whether all lives share the values of a type, or those that it points to. Loggers and files belong to
// the process, and the others never change. Some of those are in memory that can't be written.
func IsShared(kind reflect.Type) bool {
	if kind.Kind() == reflect.Pointer {
		kind = kind.Elem()
	}
	switch kind.PkgPath() {
	case "log", "log/slog", "regexp", "embed", "runtime", "internal/abi":
		return kind.Kind() == reflect.Struct
	case "os", "time", "reflect":
		return kind.Name() == "File" || kind.Name() == "Location" || kind.Name() == "rtype"
	}
	return false
}
