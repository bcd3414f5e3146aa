package io.skep.cli.lsp;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eclipse.lsp4j.CodeAction;
import org.eclipse.lsp4j.Command;
import org.eclipse.lsp4j.ExecuteCommandParams;
import org.eclipse.lsp4j.WorkspaceEdit;
import org.eclipse.lsp4j.jsonrpc.ResponseErrorException;
import org.eclipse.lsp4j.jsonrpc.messages.ResponseError;
import org.eclipse.lsp4j.jsonrpc.messages.ResponseErrorCode;

/**
 * Offers quick fixes to an editor that takes only commands. The editor sends the chosen command back, and the server
 * then asks it to apply the edit.
 */
final class FixCommands {
    static final String NAME = "skep.applyFix";

    /** The edits that were offered for the current text, by the number that is their command's argument. */
    private final Map<String, WorkspaceEdit> offered = new HashMap<>();

    private int lastNumber;

    Command offer(CodeAction fix) {
        lastNumber++;
        offered.put(String.valueOf(lastNumber), fix.getEdit());
        return new Command(fix.getTitle(), NAME, List.of(lastNumber));
    }

    /** Withdraws all offers, because their positions may no longer fit the text. */
    void withdraw() {
        offered.clear();
    }

    WorkspaceEdit editOf(ExecuteCommandParams command) {
        return Optional.ofNullable(command.getArguments())
                .filter(arguments -> NAME.equals(command.getCommand()) && arguments.size() == 1)
                .map(arguments -> offered.get(String.valueOf(arguments.getFirst())))
                .orElseThrow(() -> new ResponseErrorException(new ResponseError(
                        ResponseErrorCode.InvalidParams,
                        "This quick fix is not for the current text. Ask for the quick fixes again.",
                        null)));
    }
}
