package io.skep.cli.machine.template;

import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.template.GoTemplateLexer.GoTemplateToken;
import io.skep.cli.machine.template.GoTemplateLexer.GoTemplateToken.TokenType;
import io.skep.cli.machine.template.GoTemplateNode.Command;
import io.skep.cli.machine.template.GoTemplateNode.Operand;
import io.skep.cli.machine.template.GoTemplateNode.Pipeline;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Parses the tokens of a template into a syntax tree. */
final class GoTemplateParser {
    private final List<GoTemplateToken> tokens;
    private int position;

    GoTemplateParser(String text) {
        this.tokens = GoTemplateLexer.tokenize(text);
    }

    List<GoTemplateNode> parse() {
        List<GoTemplateNode> nodes = parseBody();
        if (peek().type() != TokenType.END) {
            throw MachineError.failed("template: :1: unexpected {{" + peek().text() + "}}");
        }
        return nodes;
    }

    /**
     * Parses nodes up to the next {@code end} or {@code else}, which it does not consume, or to the end of the text.
     */
    private List<GoTemplateNode> parseBody() {
        List<GoTemplateNode> nodes = new ArrayList<>();
        while (true) {
            skipSpaces();
            GoTemplateToken token = peek();
            if (token.type() == TokenType.END
                    || token.is(TokenType.IDENTIFIER, "end")
                    || token.is(TokenType.IDENTIFIER, "else")) {
                return nodes;
            }
            if (token.type() == TokenType.TEXT) {
                position++;
                nodes.add(new GoTemplateNode.Text(token.text()));
            } else if (token.is(TokenType.IDENTIFIER, "if") || token.is(TokenType.IDENTIFIER, "with")) {
                position++;
                nodes.add(parseBranch(token.is(TokenType.IDENTIFIER, "with")));
            } else if (token.is(TokenType.IDENTIFIER, "range")) {
                position++;
                Pipeline pipeline = parsePipeline();
                expectClose();
                List<GoTemplateNode> body = parseBody();
                nodes.add(new GoTemplateNode.Loop(pipeline, body, parseElse(false)));
            } else {
                nodes.add(new GoTemplateNode.Output(parsePipeline()));
                expectClose();
            }
        }
    }

    private GoTemplateNode parseBranch(boolean setsDot) {
        Pipeline pipeline = parsePipeline();
        expectClose();
        List<GoTemplateNode> then = parseBody();
        return new GoTemplateNode.Branch(setsDot, pipeline, then, parseElse(setsDot));
    }

    /** Parses the optional {@code else} part and consumes the closing {@code end}. */
    private List<GoTemplateNode> parseElse(boolean setsDot) {
        List<GoTemplateNode> otherwise = List.of();
        if (peek().is(TokenType.IDENTIFIER, "else")) {
            position++;
            skipSpaces();
            if (peek().is(TokenType.IDENTIFIER, "if") || peek().is(TokenType.IDENTIFIER, "with")) {
                position++;
                return List.of(parseBranch(setsDot));
            }
            expectClose();
            otherwise = parseBody();
        }
        if (!peek().is(TokenType.IDENTIFIER, "end")) {
            throw MachineError.failed("template: :1: unexpected EOF");
        }
        position++;
        expectClose();
        return otherwise;
    }

    private Pipeline parsePipeline() {
        List<String> variables = parseDeclarations();
        List<Command> commands = new ArrayList<>();
        do {
            commands.add(parseCommand());
        } while (accept("|"));
        return new Pipeline(variables, commands);
    }

    private List<String> parseDeclarations() {
        int start = position;
        List<String> names = new ArrayList<>();
        do {
            skipSpaces();
            if (peek().type() != TokenType.VARIABLE) {
                position = start;
                return List.of();
            }
            names.add(next().text());
            skipSpaces();
        } while (accept(","));
        if (accept(":=") || accept("=")) {
            return names;
        }
        position = start;
        return List.of();
    }

    private Command parseCommand() {
        List<Operand> operands = new ArrayList<>();
        while (true) {
            skipSpaces();
            GoTemplateToken token = peek();
            if (token.type() == TokenType.CLOSE
                    || token.is(TokenType.PUNCTUATION, "|")
                    || token.is(TokenType.PUNCTUATION, ")")) {
                if (operands.isEmpty()) {
                    throw MachineError.failed("template: :1: missing value for command");
                }
                return new Command(operands);
            }
            operands.add(parseOperand());
        }
    }

    private Operand parseOperand() {
        GoTemplateToken token = next();
        return switch (token.type()) {
            case STRING -> new Operand.Literal(Optional.of(token.text()));
            case NUMBER -> new Operand.Literal(Optional.of(parseNumber(token.text())));
            case DOT -> new Operand.Field(List.of());
            case FIELD -> {
                List<String> names = new ArrayList<>(List.of(token.text()));
                names.addAll(parseFields());
                yield new Operand.Field(names);
            }
            case VARIABLE -> new Operand.Variable(token.text(), parseFields());
            case IDENTIFIER ->
                switch (token.text()) {
                    case "true" -> new Operand.Literal(Optional.of(true));
                    case "false" -> new Operand.Literal(Optional.of(false));
                    case "nil" -> new Operand.Literal(Optional.empty());
                    default -> {
                        if (!GoTemplateFunctions.isKnown(token.text())) {
                            throw MachineError.failed("template: :1: function \"" + token.text() + "\" not defined");
                        }
                        yield new Operand.Function(token.text());
                    }
                };
            case PUNCTUATION -> {
                if (!token.text().equals("(")) {
                    throw unexpected(token);
                }
                Pipeline nested = parsePipeline();
                skipSpaces();
                if (!accept(")")) {
                    throw MachineError.failed("template: :1: unclosed left paren");
                }
                yield new Operand.Nested(nested, parseFields());
            }
            case TEXT, CLOSE, SPACE, END -> throw unexpected(token);
        };
    }

    private static Object parseNumber(String text) {
        try {
            return new BigDecimal(text);
        } catch (NumberFormatException e) {
            throw MachineError.failed("template: :1: bad number syntax: \"" + text + "\"");
        }
    }

    /** Parses the chain of fields that directly follows an operand. */
    private List<String> parseFields() {
        List<String> names = new ArrayList<>();
        while (peek().type() == TokenType.FIELD) {
            names.add(next().text());
        }
        return names;
    }

    private void expectClose() {
        skipSpaces();
        GoTemplateToken token = next();
        if (token.type() != TokenType.CLOSE) {
            throw unexpected(token);
        }
    }

    private boolean accept(String punctuation) {
        skipSpaces();
        boolean matches = peek().is(TokenType.PUNCTUATION, punctuation);
        if (matches) {
            position++;
        }
        return matches;
    }

    private void skipSpaces() {
        while (peek().type() == TokenType.SPACE) {
            position++;
        }
    }

    private GoTemplateToken peek() {
        return tokens.get(position);
    }

    private GoTemplateToken next() {
        GoTemplateToken token = peek();
        if (token.type() != TokenType.END) {
            position++;
        }
        return token;
    }

    private static MachineError unexpected(GoTemplateToken token) {
        return MachineError.failed(
                token.type() == TokenType.END
                        ? "template: :1: unexpected EOF"
                        : "template: :1: unexpected \"" + token.text() + "\"");
    }
}
