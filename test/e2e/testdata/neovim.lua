-- Edits the open job file as a person would, and prints what the language server contributes.
local function await(what, condition)
  assert(vim.wait(60000, condition, 10), "no " .. what)
end

local function press(keys)
  vim.api.nvim_feedkeys(vim.api.nvim_replace_termcodes(keys, true, false, true), "x", false)
end

local function request(method, params)
  local _, response = next(vim.lsp.buf_request_sync(0, "textDocument/" .. method, params, 60000))
  return assert(response.result, vim.inspect(response))
end

local function edit()
  await("diagnostics", function() return #vim.diagnostic.get(0) > 0 end)
  local first = vim.diagnostic.get(0)[1]
  print(("diagnostic %d:%d %s"):format(first.lnum, first.col, first.message))

  vim.api.nvim_win_set_cursor(0, { first.lnum + 1, first.col })
  press('Cdepends_on = ["日"]<Esc>h')
  local items = request("completion", vim.lsp.util.make_position_params()).items
  vim.lsp.util.apply_text_edits({ items[1].textEdit }, vim.api.nvim_get_current_buf(), "utf-16")
  await("end of the diagnostics", function() return #vim.diagnostic.get(0) == 0 end)

  press("^")
  print("hover " .. request("hover", vim.lsp.util.make_position_params()).contents.value)
  vim.lsp.util.apply_text_edits(request("formatting", vim.lsp.util.make_formatting_params()), vim.api.nvim_get_current_buf(), "utf-16")
  vim.cmd("write")
end

local ok, problem = pcall(edit)
if not ok then
  print(problem)
end
vim.cmd(ok and "qall!" or "cquit")
