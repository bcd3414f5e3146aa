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

/** A client for Go's net/rpc protocol. Calls are serialized. */
final class RpcConnection implements Closeable {

    private static final String CONNECT = "CONNECT /_goRPC_ HTTP/1.0\n\n";

    private final Closeable connection;
    private final GobReader responses;
    private final GobWriter requests;
    private final int requestType;
    private final int emptyStructType;
    private long sequence;

    /**
     * Performs the HTTP handshake over the given streams.
     *
     * @param connection closed when this object is closed
     */
    RpcConnection(Closeable connection, InputStream in, OutputStream out) throws IOException {
        this.connection = connection;
        out.write(CONNECT.getBytes(StandardCharsets.US_ASCII));
        out.flush();
        String status = readLine(in);
        if (!status.contains(" 200 ")) {
            throw new IOException("it responded with \"" + status + "\"");
        }
        while (!readLine(in).isEmpty()) {
            // Skip the headers.
        }
        this.responses = new GobReader(in);
        this.requests = new GobWriter(out);
        this.requestType = requests.defineStruct(
                "Request", List.of(Map.entry("ServiceMethod", GobWriter.STRING), Map.entry("Seq", GobWriter.UINT)));
        this.emptyStructType = requests.defineStruct("", List.of());
        int values = requests.defineMap("map[string]interface {}", GobWriter.INTERFACE);
        requests.register(
                "*rpcdriver.RPCFlags", requests.defineStruct("RPCFlags", List.of(Map.entry("Values", values))));
        requests.register("[]string", requests.defineSlice("[]string", GobWriter.STRING));
    }

    /** Connects to an address such as {@code 127.0.0.1:40123}. */
    static RpcConnection connect(String address) throws IOException {
        int colon = address.lastIndexOf(':');
        Socket socket = new Socket(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1)));
        try {
            socket.setTcpNoDelay(true);
            return new RpcConnection(
                    socket, socket.getInputStream(), new BufferedOutputStream(socket.getOutputStream()));
        } catch (IOException | RuntimeException e) {
            socket.close();
            throw e;
        }
    }

    /** Reads a line one byte at a time, because binary data follows the headers. */
    private static String readLine(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new IOException("it closed the connection during the handshake");
            }
            line.append((char) next);
        }
        return line.toString().strip();
    }

    /** Calls a method without an argument. */
    Value call(String method) throws IOException, PluginException {
        return call(method, emptyStructType, Entries.NONE);
    }

    /** Calls a method with a string, which is sent as a byte slice. */
    Value call(String method, String bytes) throws IOException, PluginException {
        return call(method, GobWriter.BYTES, Values.text(bytes));
    }

    /** Calls a method with machine options, each wrapped in a {@link GobInterfaceValue} that names its type. */
    Value call(String method, Entries values) throws IOException, PluginException {
        GobInterfaceValue flags = new GobInterfaceValue("*rpcdriver.RPCFlags", Entries.NONE.with("Values", values));
        return call(method, GobWriter.INTERFACE, flags.toEntries());
    }

    private synchronized Value call(String method, int type, Value argument) throws IOException, PluginException {
        sequence++;
        requests.write(
                requestType, Entries.of(Map.of("ServiceMethod", Values.text(method), "Seq", Values.number(sequence))));
        requests.write(type, argument);
        Entries response = (Entries) responses.read();
        Value body = responses.read();
        String error = Values.textOf(response, "Error").orElse("");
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
