-- Edits the file in the first argument with Neovim's own commands, prints what a user would see, and saves it. Run by NeovimTest.
local TIMEOUT_MILLISECONDS = 120000

local function await(what, condition)
  if not vim.wait(TIMEOUT_MILLISECONDS, condition, 10) then
    local log = table.concat(vim.fn.readfile(vim.lsp.log.get_filename()), "\n")
    error("Gave up waiting for " .. what .. ".\n" .. vim.inspect(vim.diagnostic.get(0)) .. "\n" .. log)
  end
end

local function report(what, text)
  io.stdout:write("\n", what, ": ", text, "\n")
end

local function find_mistake()
  await("a diagnostic", function() return #vim.diagnostic.get(0) > 0 end)
  local mistake = vim.diagnostic.get(0)[1]
  local underlined = vim.api.nvim_buf_get_text(0, mistake.lnum, mistake.col, mistake.end_lnum, mistake.end_col, {})
  report("underlined in line " .. mistake.lnum + 1, table.concat(underlined, "\n"))
  vim.api.nvim_win_set_cursor(0, { mistake.lnum + 1, mistake.col })
end

local function apply_quick_fix()
  vim.lsp.buf.code_action({ apply = true })
  await("the quick fix to clear the diagnostics", function() return #vim.diagnostic.get(0) == 0 end)
  report("after the quick fix", vim.api.nvim_get_current_line())
end

local function hover()
  vim.lsp.buf.hover()
  await("the hover window", function() return vim.b.lsp_floating_preview ~= nil end)
  local window = vim.b.lsp_floating_preview
  report("hover", table.concat(vim.api.nvim_buf_get_lines(vim.api.nvim_win_get_buf(window), 0, -1, true), " "))
  vim.api.nvim_win_close(window, true)
end

-- Neovim's menu needs a user interface, so this takes the item as the menu would.
local function complete(typed)
  local line = vim.fn.line(".") + 1
  vim.fn.append(line - 1, typed .. " ")
  vim.api.nvim_win_set_cursor(0, { line, #typed })
  local client = vim.lsp.get_clients({ name = "skep" })[1]
  local position = vim.lsp.util.make_position_params(0, client.offset_encoding)
  -- For the buffer number 0, Neovim would not send the edit that it is still holding back.
  local buffer = vim.api.nvim_get_current_buf()
  local result = assert(client:request_sync("textDocument/completion", position, TIMEOUT_MILLISECONDS, buffer)).result
  local item = vim.iter(result.items or result):find(function(item) return vim.startswith(item.label, vim.trim(typed)) end)
  assert(item, "Nothing completes " .. typed .. ": " .. vim.inspect(result))
  vim.lsp.util.apply_text_edits({ item.textEdit }, buffer, client.offset_encoding)
  report("after completion", vim.api.nvim_get_current_line():match("^%s*[%w_]+"))
  vim.cmd.delete()
end

local function break_and_repair_on_disk()
  vim.fn.writefile({ 'stack "shop" { compose = "compose.yaml" }' }, "shop.hcl")
  vim.fn.writefile({ 'services: { db: { imagee: "db:1" } }' }, "compose.yaml")
  local compose = vim.fn.bufadd("compose.yaml")
  await("an error in the Compose file", function() return #vim.diagnostic.get(compose) > 0 end)
  vim.fn.writefile({ 'services: { db: { image: "db:1" } }' }, "compose.yaml")
  await("the corrected error to go", function() return #vim.diagnostic.get(compose) == 0 end)
end

vim.cmd.edit(arg[1])
vim.cmd.normal("gggqG")
report("changed by gq before the server has started", tostring(vim.bo.modified))
find_mistake()
apply_quick_fix()
hover()
complete("  constr")
break_and_repair_on_disk()
vim.cmd.normal("gggqG")
vim.cmd.write()
