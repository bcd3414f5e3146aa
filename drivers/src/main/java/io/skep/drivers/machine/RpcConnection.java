package io.skep.drivers.machine;

import io.skep.drivers.machine.gob.GobInterfaceValue;
import io.skep.drivers.machine.gob.GobReader;
import io.skep.drivers.machine.gob.GobWriter;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/** Calls what a program in Go offers with its package net/rpc, one call at a time. */
final class RpcConnection implements Closeable {

    private static final String CONNECT = "CONNECT /_goRPC_ HTTP/1.0\n\n";

    private final Closeable connection;
    private final GobReader answers;
    private final GobWriter requests;
    private final int request;
    private final int nothing;
    private long calls;

    /**
     * Opens the talk over a connection.
     *
     * @param connection is closed with this one
     */
    RpcConnection(Closeable connection, InputStream in, OutputStream out) throws IOException {
        this.connection = connection;
        out.write(CONNECT.getBytes(StandardCharsets.US_ASCII));
        out.flush();
        String status = line(in);
        if (!status.contains(" 200 ")) {
            throw new IOException("it answered \"" + status + "\"");
        }
        while (!line(in).isEmpty()) {
            // Headers say nothing that is needed.
        }
        this.answers = new GobReader(in);
        this.requests = new GobWriter(out);
        this.request = requests.struct(
                "Request", List.of(Map.entry("ServiceMethod", GobWriter.TEXT), Map.entry("Seq", GobWriter.UNSIGNED)));
        this.nothing = requests.struct("", List.of());
        int values = requests.map("map[string]interface {}", GobWriter.ANYTHING);
        requests.name("*rpcdriver.RPCFlags", requests.struct("RPCFlags", List.of(Map.entry("Values", values))));
        requests.name("[]string", requests.list("[]string", GobWriter.TEXT));
    }

    /** Connects to {@code 127.0.0.1:40123}. */
    static RpcConnection to(String address) throws IOException {
        int colon = address.lastIndexOf(':');
        Socket socket = new Socket(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1)));
        try {
            socket.setTcpNoDelay(true);
            return new RpcConnection(
                    socket, socket.getInputStream(), new BufferedOutputStream(socket.getOutputStream()));
        } catch (IOException | RuntimeException failed) {
            socket.close();
            throw failed;
        }
    }

    /** Byte by byte, as what follows the headers is not text. */
    private static String line(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int letter = in.read(); letter != '\n'; letter = in.read()) {
            if (letter < 0) {
                throw new IOException("it ended the connection at once");
            }
            line.append((char) letter);
        }
        return line.toString().strip();
    }

    /** Calls a method without an argument. */
    Value call(String method) throws IOException, PluginException {
        return call(method, nothing, Entries.NONE);
    }

    /** Calls a method with bytes, which are text. */
    Value call(String method, String bytes) throws IOException, PluginException {
        return call(method, GobWriter.BYTES, Values.text(bytes));
    }

    /** Calls a method with options of a machine, each {@link GobInterfaceValue} by its type. */
    Value call(String method, Entries values) throws IOException, PluginException {
        GobInterfaceValue flags = new GobInterfaceValue("*rpcdriver.RPCFlags", Entries.NONE.with("Values", values));
        return call(method, GobWriter.ANYTHING, flags.toEntries());
    }

    private synchronized Value call(String method, int type, Value argument) throws IOException, PluginException {
        calls++;
        requests.write(request, Entries.of(Map.of("ServiceMethod", Values.text(method), "Seq", Values.number(calls))));
        requests.write(type, argument);
        Entries answer = (Entries) answers.read();
        Value body = answers.read();
        String error = Values.textOf(answer, "Error").orElse("");
        if (!error.isEmpty()) {
            throw new PluginException(error);
        }
        return body;
    }

    @Override
    public void close() throws IOException {
        connection.close();
    }
}
