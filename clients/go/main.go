// A key-value store. The first node stores all data, and the other nodes forward requests to it.
// No crash loses data. As an exercise, keep the store available while the first node is down.
package main

import "program/node"

func isPrimary() bool { return node.ID == node.IDs[0] }

func handle(client string, body node.Body) {
	if !isPrimary() {
		node.Send(node.IDs[0], node.Body{"type": "forward", "client": client, "request": body})
	} else if body["type"] == "read" || isNew(client, body["msg_id"].(float64)) {
		node.Reply(client, body, execute(body))
	}
}

// The network may duplicate a request, and an update must not take effect twice. A client's IDs only increase.
func isNew(client string, id float64) bool {
	if last, isKnown := node.Disk["last-"+client].(float64); isKnown && id <= last {
		return false
	}
	node.Store("last-"+client, id)
	return true
}

func execute(body node.Body) node.Body {
	kind, key := body["type"].(string), body["key"].(string)
	value, isKnown := node.Disk[key]
	switch {
	case kind == "write":
		node.Store(key, body["value"])
	case !isKnown:
		return node.Body{"type": "error", "code": 20, "text": "no such key"}
	case kind == "read":
		return node.Body{"type": "read_ok", "value": value}
	case value != body["from"]:
		return node.Body{"type": "error", "code": 22, "text": "value does not match"}
	default:
		node.Store(key, body["to"])
	}
	return node.Body{"type": kind + "_ok"}
}

func main() {
	node.On["init"] = func(string, node.Body) {
		if isPrimary() {
			node.Becomes("leader", 1)
		}
	}
	for _, kind := range []string{"read", "write", "cas"} {
		node.On[kind] = handle
	}
	node.On["forward"] = func(_ string, body node.Body) {
		handle(body["client"].(string), body["request"].(node.Body))
	}
	node.Run()
}
