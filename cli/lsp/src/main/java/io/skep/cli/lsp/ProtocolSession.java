package io.skep.cli.lsp;

import io.skep.cli.context.CommandContext;
import io.skep.cli.editor.EditorSession;
import java.io.OutputStream;
import java.util.LinkedHashMap;
import java.util.Map;
import org.eclipse.lsp4j.jsonrpc.RemoteEndpoint;
import org.eclipse.lsp4j.jsonrpc.json.JsonRpcMethod;
import org.eclipse.lsp4j.jsonrpc.json.MessageJsonHandler;
import org.eclipse.lsp4j.jsonrpc.json.StreamMessageConsumer;
import org.eclipse.lsp4j.jsonrpc.messages.Message;
import org.eclipse.lsp4j.jsonrpc.messages.NotificationMessage;
import org.eclipse.lsp4j.jsonrpc.messages.RequestMessage;
import org.eclipse.lsp4j.jsonrpc.messages.ResponseErrorCode;
import org.eclipse.lsp4j.jsonrpc.messages.ResponseMessage;
import org.eclipse.lsp4j.jsonrpc.services.ServiceEndpoints;
import org.eclipse.lsp4j.services.LanguageClient;
import org.eclipse.lsp4j.services.LanguageServer;

/** Connects a {@link TopologyServer} to an editor's streams. Messages are handled in order, on the calling thread. */
public final class ProtocolSession implements EditorSession {

    @Override
    public boolean serve(CommandContext context, OutputStream out) {
        Map<String, JsonRpcMethod> methods =
                new LinkedHashMap<>(ServiceEndpoints.getSupportedMethods(LanguageServer.class));
        methods.putAll(ServiceEndpoints.getSupportedMethods(LanguageClient.class));
        MessageJsonHandler json = new MessageJsonHandler(methods);
        StreamMessageConsumer writer = new StreamMessageConsumer(out, json);
        MessageReader reader = new MessageReader(context.in(), json, writer);

        TopologyServer server = new TopologyServer(context, reader::stop);
        RemoteEndpoint editor = new RemoteEndpoint(writer, ServiceEndpoints.toEndpoint(server));
        json.setMethodProvider(editor);
        server.connect(ServiceEndpoints.toServiceObject(editor, LanguageClient.class));
        try {
            reader.readAll(message -> {
                if (!server.wasShutDown() || isAllowedAfterShutdown(message)) {
                    editor.consume(message);
                } else if (message instanceof RequestMessage request) {
                    reader.refuse(request, ResponseErrorCode.InvalidRequest, "The server has been shut down.");
                }
            });
        } finally {
            server.stopChecks();
        }
        return server.wasShutDown();
    }

    private static boolean isAllowedAfterShutdown(Message message) {
        return message instanceof ResponseMessage
                || (message instanceof NotificationMessage notification
                        && notification.getMethod().equals("exit"));
    }
}
