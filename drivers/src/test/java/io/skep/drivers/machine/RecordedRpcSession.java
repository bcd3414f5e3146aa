package io.skep.drivers.machine;

import io.skep.drivers.machine.gob.GobInterfaceValue;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A session with one call of each kind to the {@code folder} plugin. Its bytes are recorded for replay. */
final class RecordedRpcSession {

    /** The recorded requests and responses, in {@code src/test/resources}. */
    static final String SENT = "/machine/sent.hex";

    static final String RECEIVED = "/machine/answered.hex";

    private static final Entries OPTIONS = Entries.of(Map.of(
            "folder-root", new GobInterfaceValue("string", Values.text("/folders/ä")).toEntries(),
            "folder-token", new GobInterfaceValue("string", Values.text("")).toEntries(),
            "folder-fault", new GobInterfaceValue("string", Values.text("none")).toEntries(),
            "folder-size", new GobInterfaceValue("int", Values.number(-123_456_789_012L)).toEntries(),
            "folder-tag", new GobInterfaceValue("[]string", Values.texts(List.of("a", "", "c"))).toEntries(),
            "folder-large", new GobInterfaceValue("bool", Values.bool(true)).toEntries(),
            "swarm-master", new GobInterfaceValue("bool", Values.bool(false)).toEntries()));

    private RecordedRpcSession() {}

    /** Makes the calls and returns the responses. An error response is returned as its message. */
    static List<Value> run(RpcConnection plugin) throws IOException, PluginException {
        List<Value> responses = new ArrayList<>();
        responses.add(plugin.call("RPCServerDriver.GetVersion"));
        responses.add(plugin.call("RPCServerDriver.GetCreateFlags"));
        responses.add(plugin.call("RPCServerDriver.SetConfigRaw", "{\"MachineName\":\"alpha\"}"));
        responses.add(plugin.call("RPCServerDriver.SetConfigFromFlags", OPTIONS));
        responses.add(plugin.call("RPCServerDriver.GetConfigRaw"));
        try {
            plugin.call("RPCServerDriver.PreCreateCheck");
        } catch (PluginException e) {
            responses.add(Values.text(e.pluginMessage()));
        }
        responses.add(plugin.call("RPCServerDriver.GetSSHPort"));
        return responses;
    }
}
