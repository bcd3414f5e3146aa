package io.skep.drivers.machine;

import io.skep.drivers.machine.gob.GobInterfaceValue;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** One of each kind of call to the plugin {@code folder}, whose bytes are recorded. */
final class Talk {

    /** What was sent and answered, in {@code src/test/resources}. */
    static final String SENT = "/machine/sent.hex";

    static final String ANSWERED = "/machine/answered.hex";

    private static final Entries OPTIONS = Entries.of(Map.of(
            "folder-root", new GobInterfaceValue("string", Values.text("/folders/ä")).toEntries(),
            "folder-token", new GobInterfaceValue("string", Values.text("")).toEntries(),
            "folder-fault", new GobInterfaceValue("string", Values.text("none")).toEntries(),
            "folder-size", new GobInterfaceValue("int", Values.number(-123_456_789_012L)).toEntries(),
            "folder-tag", new GobInterfaceValue("[]string", Values.texts(List.of("a", "", "c"))).toEntries(),
            "folder-large", new GobInterfaceValue("bool", Values.bool(true)).toEntries(),
            "swarm-master", new GobInterfaceValue("bool", Values.bool(false)).toEntries()));

    private Talk() {}

    /** Makes the calls and gives the answers; a refusal is the text of it. */
    static List<Value> with(RpcConnection plugin) throws IOException, PluginException {
        List<Value> answers = new ArrayList<>();
        answers.add(plugin.call("RPCServerDriver.GetVersion"));
        answers.add(plugin.call("RPCServerDriver.GetCreateFlags"));
        answers.add(plugin.call("RPCServerDriver.SetConfigRaw", "{\"MachineName\":\"alpha\"}"));
        answers.add(plugin.call("RPCServerDriver.SetConfigFromFlags", OPTIONS));
        answers.add(plugin.call("RPCServerDriver.GetConfigRaw"));
        try {
            plugin.call("RPCServerDriver.PreCreateCheck");
        } catch (PluginException refused) {
            answers.add(Values.text(refused.words()));
        }
        answers.add(plugin.call("RPCServerDriver.GetSSHPort"));
        return answers;
    }
}
