package io.skep.cli.compatibility;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;

/** A mock server for the {@code http} backend. It holds one document and supports conditional writes. */
final class HttpStateServer implements AutoCloseable {
    private final HttpServer server;
    private byte[] document;
    private int version;
    private String authorization = "";

    /** Starts the server on the loopback interface. An empty document means that there is no state yet. */
    HttpStateServer(byte[] document) throws IOException {
        this.document = document.clone();
        server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        server.createContext("/state", this::handle);
        server.start();
    }

    String address() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/state";
    }

    synchronized byte[] document() {
        return document.clone();
    }

    /** Returns the Authorization header of the last request. */
    synchronized String authorization() {
        return authorization;
    }

    private synchronized void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            authorization = String.valueOf(exchange.getRequestHeaders().getFirst("Authorization"));
            byte[] body = exchange.getRequestBody().readAllBytes();
            String tag = "\"" + version + "\"";
            String condition = exchange.getRequestHeaders().getFirst("If-Match");
            // On a reused connection, delayed ACKs add 40 ms to every response with a body.
            exchange.getResponseHeaders().set("Connection", "close");
            if (exchange.getRequestMethod().equals("GET")) {
                exchange.getResponseHeaders().set("ETag", tag);
                exchange.sendResponseHeaders(200, document.length == 0 ? -1 : document.length);
                exchange.getResponseBody().write(document);
            } else if (condition != null && !condition.equals(tag)) {
                exchange.sendResponseHeaders(412, -1);
            } else {
                document = body;
                version++;
                exchange.sendResponseHeaders(200, -1);
            }
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
