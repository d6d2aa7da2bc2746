// Package lsp is a language server for job files. It provides the diagnostics of "rota validate", completion, hover
// help and formatting.
//
// The server reads job files and the files that they include. It writes no file, runs no program and opens no network
// connection. No text can end it: a request that fails gets an error response, and the server continues.
package lsp

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"sync"

	"github.com/sourcegraph/jsonrpc2"
	"github.com/tliron/glsp"
	protocol "github.com/tliron/glsp/protocol_3_16"

	"github.com/rota-scheduler/rota/scheduling/language/jobspec"
	"github.com/rota-scheduler/rota/transport/tick"
)

// ErrNoShutdown is returned by Serve if the client has left without the request "shutdown".
var ErrNoShutdown = errors.New("the editor closed the connection without a shutdown request")

// Options configure a server.
type Options struct {
	// Decode holds the options with which files are checked.
	Decode jobspec.Options
	// Log receives problems of the connection.
	Log slog.Handler
}

type server struct {
	options   Options
	handler   protocol.Handler
	workspace workspace
	// changed wakes the goroutine that checks documents.
	changed chan struct{}

	mu        sync.Mutex
	documents map[protocol.DocumentUri]*document
	// unchecked holds the documents whose diagnostics are outdated, including closed ones.
	unchecked map[protocol.DocumentUri]bool
	shutDown  bool
}

// Serve serves one client until it exits or ctx ends. It closes the stream.
func Serve(ctx context.Context, stream io.ReadWriteCloser, options Options) error {
	s := &server{options: options, changed: make(chan struct{}, 1), documents: map[string]*document{}, unchecked: map[string]bool{}}
	s.handler = protocol.Handler{
		Initialize: s.initialize, Shutdown: s.shutdown, WorkspaceDidChangeWorkspaceFolders: s.didChangeFolders,
		TextDocumentDidOpen: s.didOpen, TextDocumentDidChange: s.didChange, TextDocumentDidSave: s.didSave, TextDocumentDidClose: s.didClose,
		TextDocumentCompletion: s.complete, TextDocumentHover: s.hover, TextDocumentFormatting: s.format,
	}
	conn := jsonrpc2.NewConn(ctx, jsonrpc2.NewBufferedStream(stream, jsonrpc2.VSCodeObjectCodec{}),
		jsonrpc2.HandlerWithError(s.handle).SuppressErrClosed(), jsonrpc2.SetLogger(slog.NewLogLogger(options.Log, slog.LevelError)))
	// Documents are checked here, beside the goroutine that reads requests, so that a large file does not delay completion.
	for {
		select {
		case <-s.changed:
			s.publishDiagnostics(ctx, conn)
		case <-conn.DisconnectNotify():
			s.mu.Lock()
			defer s.mu.Unlock()
			if !s.shutDown {
				return errors.Join(ctx.Err(), ErrNoShutdown)
			}
			return nil
		}
	}
}

func (s *server) handle(_ context.Context, conn *jsonrpc2.Conn, request *jsonrpc2.Request) (_ any, err error) {
	defer func() {
		if fault := recover(); fault != nil {
			err = &jsonrpc2.Error{Code: jsonrpc2.CodeInternalError, Message: fmt.Sprintf("%s failed: %v", request.Method, fault)}
		}
	}()
	if request.Method == protocol.MethodExit {
		return nil, conn.Close()
	}
	if err := s.checkPhase(request.Method); err != nil {
		return nil, err
	}
	call := &glsp.Context{Method: request.Method}
	if request.Params != nil {
		call.Params = *request.Params
	}
	result, knownMethod, validParams, err := s.handler.Handle(call)
	switch {
	case !knownMethod && request.Notif:
		return nil, nil
	case !knownMethod:
		return nil, &jsonrpc2.Error{Code: jsonrpc2.CodeMethodNotFound, Message: "rota does not support " + request.Method}
	case !validParams:
		return nil, &jsonrpc2.Error{Code: jsonrpc2.CodeInvalidParams, Message: fmt.Sprintf("invalid parameters of %s: %v", request.Method, err)}
	case err != nil: // the handlers fail only because of their parameters
		return nil, &jsonrpc2.Error{Code: jsonrpc2.CodeInvalidParams, Message: err.Error()}
	}
	return result, nil
}

// codeNotInitialized is the error code ServerNotInitialized of the protocol.
const codeNotInitialized = -32002

// checkPhase refuses a method that comes too early or too late in the life of the server.
func (s *server) checkPhase(method string) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	switch initializes := method == protocol.MethodInitialize; {
	case s.shutDown:
		return &jsonrpc2.Error{Code: jsonrpc2.CodeInvalidRequest, Message: "the server has been shut down, and accepts only exit"}
	case initializes && s.handler.IsInitialized():
		return &jsonrpc2.Error{Code: jsonrpc2.CodeInvalidRequest, Message: "the server is already initialized"}
	case !initializes && !s.handler.IsInitialized():
		return &jsonrpc2.Error{Code: codeNotInitialized, Message: "the server is not initialized: send initialize first"}
	}
	return nil
}

func (s *server) initialize(_ *glsp.Context, params *protocol.InitializeParams) (any, error) {
	folders := params.WorkspaceFolders
	if len(folders) == 0 && params.RootURI != nil {
		folders = []protocol.WorkspaceFolder{{URI: *params.RootURI}}
	}
	s.workspace.changeRoots(folders, nil)
	return protocol.InitializeResult{
		ServerInfo: &protocol.InitializeResultServerInfo{Name: "rota"},
		Capabilities: protocol.ServerCapabilities{
			TextDocumentSync:           protocol.TextDocumentSyncOptions{OpenClose: new(true), Change: new(protocol.TextDocumentSyncKindFull), Save: true},
			CompletionProvider:         &protocol.CompletionOptions{TriggerCharacters: []string{".", `"`}},
			HoverProvider:              true,
			DocumentFormattingProvider: true,
			Workspace: &protocol.ServerCapabilitiesWorkspace{
				WorkspaceFolders: &protocol.WorkspaceFoldersServerCapabilities{Supported: new(true), ChangeNotifications: &protocol.BoolOrString{Value: true}},
			},
		},
	}, nil
}

func (s *server) shutdown(*glsp.Context) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.shutDown = true
	return nil
}

func (s *server) didOpen(_ *glsp.Context, params *protocol.DidOpenTextDocumentParams) error {
	s.workspace.invalidate()
	s.setDocument(params.TextDocument.URI, newDocument(params.TextDocument.URI, params.TextDocument.Text))
	return nil
}

func (s *server) didChange(_ *glsp.Context, params *protocol.DidChangeTextDocumentParams) error {
	for _, change := range params.ContentChanges {
		whole, ok := change.(protocol.TextDocumentContentChangeEventWhole)
		if !ok {
			return errors.New("the server accepts only changes that contain the whole document")
		}
		s.setDocument(params.TextDocument.URI, newDocument(params.TextDocument.URI, whole.Text))
	}
	return nil
}

func (s *server) didChangeFolders(_ *glsp.Context, params *protocol.DidChangeWorkspaceFoldersParams) error {
	s.workspace.changeRoots(params.Event.Added, params.Event.Removed)
	return s.didSave(nil, nil)
}

// didSave checks all documents again, because they may use the declarations of the saved file.
func (s *server) didSave(*glsp.Context, *protocol.DidSaveTextDocumentParams) error {
	s.workspace.invalidate()
	s.mu.Lock()
	defer s.mu.Unlock()
	for uri := range s.documents {
		s.unchecked[uri] = true
	}
	tick.Wake(s.changed)
	return nil
}

func (s *server) didClose(_ *glsp.Context, params *protocol.DidCloseTextDocumentParams) error {
	s.setDocument(params.TextDocument.URI, nil)
	return nil
}

// setDocument stores a new version of a document, or removes the document if d is nil.
func (s *server) setDocument(uri protocol.DocumentUri, d *document) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.documents[uri], s.unchecked[uri] = d, true
	if d == nil {
		delete(s.documents, uri)
	}
	tick.Wake(s.changed)
}

// document returns an open document.
func (s *server) document(uri protocol.DocumentUri) (*document, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if d := s.documents[uri]; d != nil {
		return d, nil
	}
	return nil, fmt.Errorf("%s is not open", uri)
}

// publishDiagnostics checks the latest version of each changed document.
func (s *server) publishDiagnostics(ctx context.Context, conn *jsonrpc2.Conn) {
	s.mu.Lock()
	unchecked := s.unchecked
	s.unchecked = map[string]bool{}
	s.mu.Unlock()
	for uri := range unchecked {
		params := protocol.PublishDiagnosticsParams{URI: uri, Diagnostics: []protocol.Diagnostic{}}
		if d, err := s.document(uri); err == nil {
			params.Diagnostics = append(params.Diagnostics, s.check(d)...)
		}
		if conn.Notify(ctx, protocol.ServerTextDocumentPublishDiagnostics, params) != nil {
			return // The connection is closed.
		}
	}
}
