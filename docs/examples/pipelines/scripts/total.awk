# Sums the second column for each value of the first.
BEGIN { FS = OFS = "," }
{ total[$1] += $2 }
END { for (name in total) print name, total[name] }
