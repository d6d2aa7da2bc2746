import{$ as Zr,$a as ct,A as Rt,Aa as Po,Ab as pe,B as Gr,Ba as S,C as we,Ca as _n,D as it,Da as Sn,E as To,Ea as as,Eb as bs,F as Ee,Fa as ht,Fb as ys,G as ut,Ga as xe,Gb as Ot,H as Qr,Ha as nt,Hb as Ro,I as V,Ia as Ve,Ib as $n,Ja as Pn,Jb as En,K as D,Ka as At,Kb as ws,L as R,La as He,Lb as vs,M as B,Ma as gt,Mb as ks,N as Kr,Na as bt,O as v,Oa as is,Ob as xs,P as ge,Pa as yt,Q as ke,Qa as G,Qb as Ts,R as z,Ra as ot,S as se,Sa as A,Sb as vt,T as We,Ta as me,U as qe,Ua as C,Va as Nt,W as kn,Wa as Ue,X as I,Xa as Ge,Ya as Rn,Z as ft,Za as Te,_ as K,_a as ee,a as ye,aa as xn,ab as ls,b as hn,ba as Lt,bb as $t,cb as Ce,d as Br,da as x,db as Ln,e as zr,eb as cs,f as Wr,fa as Co,fb as F,g as qr,gb as ms,ha as Tn,hb as Et,ia as M,ib as ds,ja as Ae,jb as ps,ka as oe,kb as wt,l as xo,la as _o,lb as us,m as Vr,ma as So,n as gn,na as lt,nb as An,oa as tt,p as Pt,pa as Cn,q as ze,qa as Xr,qb as te,r as bn,ra as Yr,rb as J,s as yn,sa as es,sb as Nn,t,ta as ts,u as he,ua as ns,ub as fs,v as wn,va as os,vb as hs,wa as rs,x as vn,xa as ss,y as Hr,ya as Oe,yb as _e,z as Ur,zb as gs}from"./chunk-36AW66BM.js";import{A as $,B as o,C as L,D as T,E as et,F as Z,G as P,H,I as Re,J as Le,K as St,L as Ut,M as Dr,N as Ir,Q as Jr,R as w,S as un,T as $e,U as E,V as X,W as Je,Y as de,Z as Q,b as g,ba as fn,ca as Mr,d as Er,da as j,e as Or,h as k,i as re,j as ve,k as ne,l as at,m as mn,n as Fr,p as dn,q as jr,s as pn,t as _t,w as q,x as fe}from"./chunk-4ENQJLWU.js";import{a as Hi,b as Ui}from"./chunk-SQE76S5B.js";var Sa=Hi((Fy,_a)=>{"use strict";var dt=[[{color:"0, 0, 0",class:"ansi-black"},{color:"187, 0, 0",class:"ansi-red"},{color:"0, 187, 0",class:"ansi-green"},{color:"187, 187, 0",class:"ansi-yellow"},{color:"0, 0, 187",class:"ansi-blue"},{color:"187, 0, 187",class:"ansi-magenta"},{color:"0, 187, 187",class:"ansi-cyan"},{color:"255,255,255",class:"ansi-white"}],[{color:"85, 85, 85",class:"ansi-bright-black"},{color:"255, 85, 85",class:"ansi-bright-red"},{color:"0, 255, 0",class:"ansi-bright-green"},{color:"255, 255, 85",class:"ansi-bright-yellow"},{color:"85, 85, 255",class:"ansi-bright-blue"},{color:"255, 85, 255",class:"ansi-bright-magenta"},{color:"85, 255, 255",class:"ansi-bright-cyan"},{color:"255, 255, 255",class:"ansi-bright-white"}]],Lc=/(https?:\/\/(?:[A-Za-z0-9#;/?:@=+$',_.!~*()[\]-]|&amp;|%[A-Fa-f0-9]{2})+)/gm,Xo=class e{static escapeForHtml(n){return new e().escapeForHtml(n)}static linkify(n){return new e().linkify(n)}static ansiToHtml(n,r){return new e().ansiToHtml(n,r)}static ansiToJson(n,r){return new e().ansiToJson(n,r)}static ansiToText(n,r){return new e().ansiToText(n,r)}constructor(){this.fg=this.bg=this.fg_truecolor=this.bg_truecolor=this.link=null,this.bright=0,this.decorations=[]}setupPalette(){this.PALETTE_COLORS=[];for(let m=0;m<2;++m)for(let c=0;c<8;++c)this.PALETTE_COLORS.push(dt[m][c].color);let n=[0,95,135,175,215,255],r=(m,c,p)=>n[m]+", "+n[c]+", "+n[p],s,a,i;for(let m=0;m<6;++m)for(let c=0;c<6;++c)for(let p=0;p<6;++p)this.PALETTE_COLORS.push(r(m,c,p));let l=8;for(let m=0;m<24;++m,l+=10)this.PALETTE_COLORS.push(l+", "+l+", "+l)}escapeForHtml(n){return n.replace(/[&<>\"]/gm,r=>r=="&"?"&amp;":r=='"'?"&quot;":r=="<"?"&lt;":r==">"?"&gt;":"")}linkify(n){return n.replace(Lc,r=>`<a href="${r}">${r}</a>`)}ansiToHtml(n,r){return this.process(n,r,!0)}ansiToJson(n,r){return r=r||{},r.json=!0,r.clearLine=!1,this.process(n,r,!0)}ansiToText(n,r){return this.process(n,{hyperlinks:!!(r&&r.hyperlinks)},!1)}process(n,r,s){let a=this;r==null&&(r={});let i=n.split(r.hyperlinks?/\033\[|(?=\033\]8;)/:/\033\[/),l=i.shift();r.hyperlinks&&/^\033\]8;/.test(l)&&(i.unshift(l),l=""),r.clearLine=/\r/.test(n);let m=i.map(c=>this.processChunk(c,r,s));if(r&&r.json){let c=a.processChunkJson("",r);return c.content=l,c.clearLine=r.clearLine,m.unshift(c),r.remove_empty&&(m=m.filter(p=>!p.isEmpty())),m}else m.unshift(l);return m.join("")}processChunkJson(n,r,s){r=typeof r>"u"?{}:r;let a=r.use_classes=typeof r.use_classes<"u"&&r.use_classes,i=r.key=a?"class":"color",l={content:n,fg:null,bg:null,fg_truecolor:null,bg_truecolor:null,isInverted:!1,clearLine:r.clearLine,decoration:null,decorations:[],was_processed:!1,isEmpty:()=>!l.content};r.hyperlinks&&(l.link=null);let m=n.match(/^([!\x3c-\x3f]*)([\d;]*)([\x20-\x2c]*[\x40-\x7e])([\s\S]*)/m),c=r.hyperlinks&&n.match(/^\x1B\]8;[^;\x07\x1B]*;([^\x07\x1B]*)(?:\x07|\x1B\\)([\s\S]*)/);if(c&&(m=[n,"","","m",c[2]]),!m)return l;let p=l.content=m[4],d=c?[]:m[2].split(";");if(m[1]!==""||m[3]!=="m"||!s)return l;let u=this;for(c&&(u.link=c[1]||null);d.length>0;){let h=d.shift(),f=parseInt(h);if(isNaN(f)||f===0)u.fg=u.bg=null,u.decorations=[];else if(f===1)u.addDecoration("bold");else if(f===2)u.addDecoration("dim");else if(f===3)u.addDecoration("italic");else if(f===4)u.addDecoration("underline");else if(f===5)u.addDecoration("blink");else if(f===7)u.addDecoration("reverse");else if(f===8)u.addDecoration("hidden");else if(f===9)u.addDecoration("strikethrough");else if(f===21)u.removeDecoration("bold");else if(f===22)u.removeDecoration("bold"),u.removeDecoration("dim");else if(f===23)u.removeDecoration("italic");else if(f===24)u.removeDecoration("underline");else if(f===25)u.removeDecoration("blink");else if(f===27)u.removeDecoration("reverse");else if(f===28)u.removeDecoration("hidden");else if(f===29)u.removeDecoration("strikethrough");else if(f===39)u.fg=null;else if(f===49)u.bg=null;else if(f>=30&&f<38)u.fg=dt[0][f%10][i];else if(f>=90&&f<98)u.fg=dt[1][f%10][i];else if(f>=40&&f<48)u.bg=dt[0][f%10][i];else if(f>=100&&f<108)u.bg=dt[1][f%10][i];else if(f===38||f===48){let b=f===38;if(d.length>=1){let y=d.shift();if(y==="5"&&d.length>=1){let _=parseInt(d.shift());if(_>=0&&_<=255)if(!a)this.PALETTE_COLORS||u.setupPalette(),b?u.fg=this.PALETTE_COLORS[_]:u.bg=this.PALETTE_COLORS[_];else{let O=_>=16?"ansi-palette-"+_:dt[_>7?1:0][_%8].class;b?u.fg=O:u.bg=O}}else if(y==="2"&&d.length>=3){let _=parseInt(d.shift()),O=parseInt(d.shift()),W=parseInt(d.shift());if(_>=0&&_<=255&&O>=0&&O<=255&&W>=0&&W<=255){let ie=_+", "+O+", "+W;a?b?(u.fg="ansi-truecolor",u.fg_truecolor=ie):(u.bg="ansi-truecolor",u.bg_truecolor=ie):b?u.fg=ie:u.bg=ie}}}}}if(u.fg!=="ansi-truecolor"&&(u.fg_truecolor=null),u.bg!=="ansi-truecolor"&&(u.bg_truecolor=null),u.fg===null&&u.bg===null&&u.decorations.length===0&&u.link===null)return l;{let h=[],f=[],b={};return l.fg=u.fg,l.bg=u.bg,l.fg_truecolor=u.fg_truecolor,l.bg_truecolor=u.bg_truecolor,l.decorations=u.decorations,l.decoration=u.decorations.slice(-1).pop()||null,r.hyperlinks&&(l.link=u.link),l.was_processed=!0,l}}processChunk(n,r,s){r=r||{};let a=this.processChunkJson(n,r,s),i=r.use_classes;if(a.decorations=a.decorations.filter(h=>{if(h==="reverse"){a.fg||(a.fg=dt[0][7][i?"class":"color"]),a.bg||(a.bg=dt[0][0][i?"class":"color"]);let f=a.fg;a.fg=a.bg,a.bg=f;let b=a.fg_truecolor;return a.fg_truecolor=a.bg_truecolor,a.bg_truecolor=b,a.isInverted=!0,!1}return!0}),r.json)return a;if(a.isEmpty())return"";if(!a.was_processed)return a.content;let l=[],m=[],c=[],p={},d=h=>{let f=[],b;for(b in h)h.hasOwnProperty(b)&&f.push("data-"+b+'="'+this.escapeForHtml(h[b])+'"');return f.length>0?" "+f.join(" "):""};a.isInverted&&(p["ansi-is-inverted"]="true"),a.fg&&(i?(l.push(a.fg+"-fg"),a.fg_truecolor!==null&&(p["ansi-truecolor-fg"]=a.fg_truecolor,a.fg_truecolor=null)):l.push("color:rgb("+a.fg+")")),a.bg&&(i?(l.push(a.bg+"-bg"),a.bg_truecolor!==null&&(p["ansi-truecolor-bg"]=a.bg_truecolor,a.bg_truecolor=null)):l.push("background-color:rgb("+a.bg+")")),a.decorations.forEach(h=>{if(i){m.push("ansi-"+h);return}h==="bold"?m.push("font-weight:bold"):h==="dim"?m.push("opacity:0.5"):h==="italic"?m.push("font-style:italic"):h==="hidden"?m.push("visibility:hidden"):h==="strikethrough"?c.push("line-through"):c.push(h)}),c.length&&m.push("text-decoration:"+c.join(" "));let u=a.content;return(!a.link||l.length||m.length||Object.keys(p).length)&&(i?u='<span class="'+l.concat(m).join(" ")+'"'+d(p)+">"+u+"</span>":u='<span style="'+l.concat(m).join(";")+'"'+d(p)+">"+u+"</span>"),a.link&&/^(https?|ftp|mailto|file):/i.test(a.link)&&(u='<a href="'+a.link.replace(/"/g,"&quot;")+'">'+u+"</a>"),u}addDecoration(n){this.decorations.indexOf(n)<0&&this.decorations.push(n)}removeDecoration(n){let r=this.decorations.indexOf(n);for(;r>=0;)this.decorations.splice(r,1),r=this.decorations.indexOf(n)}};_a.exports=Xo});var Lo=200,Gi=2e3;function ae(e,n,r,s="page"){let a=P(e,{...n,page_token:w(s)}),[i,l]=k({list:a,row:0}),m=Math.max(i.list===a?i.row:0,$e("row")),c=Math.min((Math.floor((m+Lo/2)/Lo)+1)*Lo,Gi),p=P(e,{...n,page_token:w(s),per_page:c}),d=x(p,r),u=ne(a);u.current=a;let h=mn((f,b)=>{let y=u.current;l(_=>_.list===y&&b<=_.row?_:{list:y,row:b})},[]);return{...d,rows:d.data?.items??(d.error&&[]),outdated:Co(d.of)!==Co(p),onRange:h,pageParam:s}}function Qi({list:{data:e}}){if(!e)return null;let n=e.next_page_token;return t("div",{class:"pager",children:[t("span",{children:n?o(`{n} rows loaded, more available
已加载 {n} 行，还有更多`,{n:e.items.length}):o(`{n} row|{n} rows
共 {n} 行`,{n:e.items.length})}),w("page")&&t("a",{href:E({page:null,row:null}),children:o(`Newest
最新`)}),n&&t("a",{href:E({page:n,row:null}),children:o(`Older
更早`)})]})}function Cs({data:e,error:n},r){return!n&&(e?.incomplete?o(`None of the stored records match.
已保存的记录中没有匹配项。`):r)}function Se({list:e,empty:n,...r}){let s=e.data?.next_page_token;return t(g,{children:[t(ge,{of:e}),t(pe,{of:e.data}),t(J,{...r,tall:!0,rows:e.rows,outdated:e.outdated,onRange:e.onRange,empty:Cs(e,n)}),(s??w(e.pageParam))&&t("div",{class:"card-foot",children:[w(e.pageParam)&&t("a",{href:E({[e.pageParam]:null}),children:o(`First page
第一页`)}),s&&t("a",{href:E({[e.pageParam]:s}),children:o(`Next page
下一页`)})]})]})}function Ft({list:e,empty:n,...r}){return t(g,{children:[t(ge,{of:e}),t(pe,{of:e.data}),t(J,{...r,main:!0,rows:e.rows,outdated:e.outdated,onRange:e.onRange,empty:Cs(e,n)}),t(Qi,{list:e})]})}var mt=({children:e})=>t(xe,{children:[t(nt,{name:"ns",label:o(`Namespace
命名空间`),main:!0}),e]}),Qe=()=>({namespace:w("ns").trim()||"*"}),jt=()=>t(M,{name:"namespace",label:o(`Namespace
命名空间`),defaultValue:w("ns").trim()||bn(),required:!0}),Dt=({id:e})=>t("strong",{title:e,children:t(Ge,{id:e})}),Ke=e=>({title:o(`Actions
操作`),head:t(Nn,{children:o(`Actions
操作`)}),width:180,cell:n=>t("span",{class:"row-actions",children:e(n).map(r=>t(I,{action:r},r.verb))})});q(["off","已关闭"]);var Ss=(e,n,r=!1)=>P(`/v1/secrets/${encodeURIComponent(n)}`,{namespace:e,force:r}),_s=e=>({verb:e?o(`Replace
替换`):o(`Set a secret
设置机密`),icon:e?void 0:"plus",body:t(g,{children:[!e&&t(g,{children:[t(M,{name:"name",label:o(`Name
名称`),required:!0,autofocus:!0,hint:o(`A secret with the same name is replaced.
同名机密将被替换。`)}),t(jt,{})]}),t("label",{class:"field",children:[o(`Value
值`),t("textarea",{class:"masked",name:"value",required:!0,autofocus:!0,autocomplete:"off",autocapitalize:"off",spellcheck:!1})]})]}),targets:[{name:e?Z(T(e)):"",requires:{to:"change secrets",namespace:e?.namespace},perform:n=>j("PUT",Ss(e?.namespace??K(n,"namespace").trim(),e?.name??K(n,"name").trim()),{value:K(n,"value")})}]}),Ki=e=>({verb:o(`Delete
删除`),dangerous:!0,body:t(Ae,{name:"force",label:o(`Delete it even if jobs or receivers use it. They will then fail.
即使有作业或接收方在使用也删除，它们随后将会失败。`)}),targets:[{name:Z(T(e)),requires:{to:"change secrets",namespace:e.namespace},perform:n=>j("DELETE",Ss(e.namespace,e.name,n.has("force")))}]});function Zi(){let e=ae("/v1/secrets",Qe(),{on:["audit"]}),n=location.protocol==="https:",r=x(n?null:"/v1/secure").data,s=n||r?.dev,a=ze({to:"change secrets"});return t(D,{title:o(`Secrets
机密`),actions:s&&t(I,{action:_s()}),children:[t("p",{class:"description",children:[o(`Jobs and receivers refer to secrets by name. Values are never shown.
作业和接收方通过名称引用机密。机密的值不会显示。`)," ",a]}),r&&!s&&!a&&t(v,{tone:"info",children:[o(`Setting a secret requires a key file on the nodes and an HTTPS connection. You can also run:
设置机密需要节点上有密钥文件，并使用 HTTPS 连接。也可以执行：`)," ",t("code",{children:"rota secret put NAME"})]}),t(mt,{}),t(Se,{label:o(`Secrets
机密`),list:e,columns:[{title:o(`Name
名称`),cell:i=>t(Dt,{id:T(i)})},{title:o(`Last set
上次设置`),width:te,cell:i=>t(C,{at:i.set_at})},{title:o(`By
操作者`),cell:i=>t(F,{text:Ce(i.set_by)})},Ke(i=>[...s?[_s(i)]:[],Ki(i)])],keyOf:T,empty:o(`There are no secrets.
没有机密。`)})]})}var Xi=/^(0|(\d+(\.\d+)?(ns|us|ms|[smhdw]))+)$/;function On(e,n,r){let s=lt(e,n);if(!s||Xi.test(s))return s;throw new de(o(`{value} is not a duration. Enter a number with a unit (s, m, h, d or w), such as {example}.
{value} 不是有效的时长。请输入带单位（s、m、h、d 或 w）的数字，例如 {example}。`,{value:s,example:r}))}q(["isolated","隔离"]);var Ps="abcdefghijklmnopqrstuvwxyz234567",Yi=52;async function el(e){let n=Array.from(crypto.getRandomValues(new Uint8Array(Yi)),i=>Ps[i%Ps.length]).join(""),r=new Uint8Array(await crypto.subtle.digest("SHA-256",new TextEncoder().encode(n))),s={name:lt(e,"name"),role:K(e,"role"),isolated:e.has("isolated"),namespaces:tt(e,"namespaces"),as:tt(e,"as"),expires_in:On(e,"expires","90d"),digest:btoa(String.fromCharCode(...r))},a=await j("POST","/v1/tokens",s);return{...a,token:`rota_${a.pin}_${a.id}_${n}`}}function tl(){let[e,n]=k("viewer"),[r,s]=k(!1);return t(g,{children:[t(M,{name:"name",label:o(`Name
名称`),required:!0,autofocus:!0}),t(oe,{name:"role",label:o(`Role
角色`),options:["viewer","operator","admin"].map(a=>[a,L(a)]),onChange:a=>n(a.currentTarget.value)}),e!=="admin"&&t(Ae,{name:"isolated",label:o(`Isolated: it can read only its own namespaces
隔离：只能读取自己的命名空间`),checked:r,onChange:()=>s(!r)}),(e==="operator"||e==="viewer"&&r)&&t(M,{name:"namespaces",label:o(`Namespaces
命名空间`),required:!0,hint:`${o(`Separated by commas.
用逗号分隔。`)} ${o(`* means all namespaces.
* 表示所有命名空间。`)}`}),e==="operator"&&t(M,{name:"as",label:o(`Jobs run as
作业运行用户`),hint:o(`Users, separated by commas. Without a user, the token cannot apply or delete jobs.
用户名，用逗号分隔。未指定用户时，此令牌不能应用或删除作业。`)}),t(M,{name:"expires",label:o(`Expires after
有效期`),placeholder:"90d",hint:`${o(`For example, 90d for 90 days or 12h for 12 hours.
例如，90d 表示 90 天，12h 表示 12 小时。`)} ${o(`Leave empty for a token that never expires.
留空则令牌永不过期。`)}`})]})}var Rs=e=>({verb:o(`Create a token
创建令牌`),icon:"plus",body:t(tl,{}),targets:[{name:"",requires:{to:"administer"},perform:n=>el(n).then(e)}]});q(["expired","已过期"],["worker","工作节点"]);var nl=({name:e,role:n})=>({verb:o(`Revoke
吊销`),dangerous:!0,body:t(g,{children:[t("p",{children:n==="worker"?o(`No more workers can join with this token. Workers that have joined keep running.
工作节点将无法再用此令牌加入。已加入的工作节点继续运行。`):o(`The token and its sessions stop working immediately. This cannot be undone.
此令牌及其会话将立即失效。此操作无法撤销。`)}),Pt.value?.kind==="token"&&Pt.value.name===e&&t(v,{tone:"warn",children:o(`You are signed in with this token.
你正在使用此令牌登录。`)})]}),targets:[{name:e,requires:{to:"administer"},perform:()=>j("DELETE",`/v1/tokens/${encodeURIComponent(e)}`)}]}),ol=e=>e.revoked_at?"revoked":e.expires_at&&A(e.expires_at)<=ye()?"expired":"valid",rl=({role:e,isolated:n,job:r,namespaces:s,as:a})=>[L(e),n&&o(`isolated
隔离`),r&&Z(T(r)),s?.join(", "),a&&o(`as {users}
运行用户 {users}`,{users:a.join(", ")})].filter(Boolean).join(" · "),sl=()=>[{title:o(`Name
名称`),share:16,cell:({name:e})=>t(Dt,{id:e})},{title:o(`State
状态`),width:110,cell:e=>t(S,{state:ol(e)})},{title:o(`Rights
权限`),cell:e=>t(F,{text:rl(e)})},{title:o(`Valid until
有效期至`),width:180,show:"minor",cell:e=>t(C,{at:e.revoked_at??e.expires_at})},{title:o(`Last used
上次使用`),width:180,show:"minor",cell:e=>t(C,{at:e.last_used_at})},{title:o(`Created by
创建者`),width:180,show:"wide",cell:e=>t(F,{text:Ce(e.created_by)})},{...Ke(e=>e.revoked_at?[]:[nl(e)]),width:100}];function al({token:{name:e,token:n=""},onHide:r}){let s=()=>{navigator.clipboard.writeText(n).then(()=>qe(o(`Copied.
已复制。`)),()=>qe(o(`The browser refused to copy. Select the token and copy it yourself.
浏览器拒绝了复制，请选中令牌手动复制。`)))};return t(v,{tone:"warn",children:t("div",{class:"stack",role:"status",children:[t("strong",{children:o(`Copy the token {name} now. It cannot be shown again.
请立即复制令牌 {name}，之后将无法再次显示。`,{name:e})}),t("code",{class:"new-token",children:n}),t("span",{class:"spaced",children:[t("button",{class:"primary",onClick:s,children:o(`Copy
复制`)}),t("button",{onClick:r,children:o(`Close
关闭`)})]})]})})}function il(){let e=ae("/v1/tokens",{},{on:["audit"]}),n=x("/v1/secure").data,[r,s]=k(),a=isSecureContext&&n?.pin;return t(D,{title:o(`Tokens
令牌`),actions:a&&!r&&t(I,{action:Rs(s)}),children:[n&&!n.secured&&t(v,{tone:"warn",children:[o(`This cluster is open: anyone who can reach it has full access, without a token. To change that, see:
此集群未启用安全模式：能连接到它的人无需令牌即有全部权限。如需启用，请参阅：`)," ",t("code",{children:"rota secure --help"})]}),n&&!a&&t(v,{tone:"info",children:o(`Creating a token requires a key file on the nodes and an HTTPS connection.
创建令牌需要节点上有密钥文件，并使用 HTTPS 连接。`)}),r&&t(al,{token:r,onHide:()=>s(void 0)}),t(Se,{label:o(`Tokens
令牌`),list:e,columns:sl(),keyOf:({id:i})=>i,empty:o(`There are no tokens.
没有令牌。`)})]})}function ll(){return Pt.value?ze({to:"administer"})?t(D,{title:o(`Tokens
令牌`),children:t(v,{tone:"info",children:o(`Only an admin can see and change tokens.
只有管理员可以查看和修改令牌。`)})}):t(il,{}):t(ke,{})}function cl(){let[e,n]=k("slack"),r={slack:"Slack",dingtalk:o(`DingTalk
钉钉`),feishu:o(`Feishu
飞书`),wecom:o(`WeCom
企业微信`),email:o(`Email
电子邮件`),pagerduty:"PagerDuty",webhook:"Webhook"};return t(g,{children:[t(oe,{name:"kind",label:o(`Type
类型`),options:Object.entries(r),value:e,onChange:s=>n(s.currentTarget.value)}),e==="email"&&t(g,{children:[t(M,{name:"server",label:o(`Mail server
邮件服务器`),placeholder:"mail.example.com:587",required:!0}),t(M,{name:"from",label:o(`Sender
发件人`),required:!0}),t(M,{name:"to",label:o(`Recipients, separated by commas
收件人（用逗号分隔）`),required:!0}),t(M,{name:"username",label:o(`User name
用户名`)}),t(M,{name:"password",label:o(`Password
密码`),class:"masked"})]}),e==="pagerduty"&&t(M,{name:"routing_key",label:o(`Routing key
路由密钥`),class:"masked",required:!0}),e!=="email"&&e!=="pagerduty"&&t(M,{name:"url",label:o(`Webhook URL
Webhook 地址`),type:"url",required:!0}),["dingtalk","feishu","webhook"].includes(e)&&t(M,{name:"secret",label:o(`Signing secret
签名密钥`),class:"masked"})]})}async function ml(e,n=K(e,"namespace").trim()){let s=Object.fromEntries(["name","kind","url","secret","routing_key","server","from","username","password"].map(l=>[l,lt(e,l)])),a={jobs:[],receivers:[{...s,namespace:n,to:tt(e,"to")}]};if(!(await j("POST","/v1/dry-run",a)).receivers?.[0]?.created)throw new de(o(`A receiver with this name already exists. Choose another name.
已存在同名接收方，请换一个名称。`));await j("PUT","/v1/jobs",a)}var Fn=e=>({verb:o(`Add a receiver
添加接收方`),icon:"plus",body:t(g,{children:[t("p",{children:o(`The receiver is notified about the problems of all jobs in its namespace.
接收方会收到其命名空间内所有作业的问题通知。`)}),t(M,{name:"name",label:o(`Name
名称`),required:!0,autofocus:!0}),e===void 0&&t(jt,{}),t(cl,{})]}),targets:[{name:"",requires:{to:"apply",namespace:e},perform:n=>ml(n,e)}]});var Ao=({spec:{namespace:e="default",name:n}})=>T({namespace:e,name:n});function dl(e){let{namespace:n,name:r}=e.spec,s=(l="")=>P(`/v1/receivers/${encodeURIComponent(r)}${l}`,{namespace:n}),a=Z(Ao(e)),i=async()=>{let{delivered:l,error:m=""}=await j("POST",s("/test"));if(!l)throw new de(o(`The test message was not delivered: {error}
测试消息未送达：{error}`,{error:m}))};return[{verb:o(`Test
测试`),body:t("p",{children:o(`Sends a test message to {to}.
向 {to} 发送一条测试消息。`,{to:e.to})}),targets:[{name:a,requires:{to:"operate",namespace:n},perform:i}]},{verb:o(`Delete
删除`),dangerous:!0,body:t("p",{children:o(`The receiver gets no more notifications. It cannot be deleted while a job names it.
此接收方将不再收到通知。仍有作业引用时无法删除。`)}),targets:[{name:a,requires:{to:"apply",namespace:n},perform:()=>j("DELETE",s())}]}]}var pl=({failures:e,withheld:n,messages:r})=>e?"failing":n?"withheld":r>0?"ok":"unused",ul=()=>[{title:o(`Name
名称`),share:16,cell:e=>t(Dt,{id:Ao(e)})},{title:o(`State
状态`),width:110,cell:e=>t(S,{state:pl(e)})},{title:o(`Destination or error
目标地址或错误`),cell:({spec:e,to:n,failures:r,last_error:s,withheld:a})=>t(F,{text:r?s:a??`${e.kind} · ${n}`})},{title:o(`Waiting
等待中`),width:80,show:"minor",cell:({pending:e})=>$(e)},{title:o(`Last delivery
上次送达`),width:180,show:"minor",cell:e=>t(C,{at:e.sent_at})},{title:o(`Jobs
作业`),width:80,show:"wide",cell:({jobs:e})=>$(e)},{...Ke(dl),width:150}],fl=()=>[{title:o(`Time
时间`),width:180,show:"minor",cell:e=>t(C,{at:e.occurred_at})},{title:o(`Subject
对象`),share:16,cell:e=>e.job?t(Te,{id:T(e)}):t(F,{text:e.subject})},{title:o(`State
状态`),width:110,cell:e=>t(S,{state:e.status})},{title:o(`Event
事件`),width:100,show:"minor",cell:e=>t(F,{text:L(e.event)})},{title:o(`Receiver
接收方`),share:14,cell:e=>t(F,{text:e.receiver??e.to})},{title:o(`Last error
最近的错误`),cell:e=>t(F,{text:e.last_error})},{title:o(`Next attempt
下次尝试`),width:180,show:"wide",cell:e=>t(C,{at:e.status==="pending"?e.next_at:null})}];function hl(){let e={on:["notification","audit"]},n=ae("/v1/receivers",Qe(),e),r=ae("/v1/notifications",Qe(),e,"notifications");return t(D,{title:o(`Receivers
接收方`),actions:t(I,{primary:!0,action:Fn()}),children:[t("p",{class:"description",children:o(`Receivers get alerts about jobs and the cluster. A receiver block in a job file defines one.
接收方接收作业和集群的告警。可在作业文件中用 receiver 块定义。`)}),t(mt,{}),t(Se,{label:o(`Receivers
接收方`),list:n,columns:ul(),keyOf:Ao,empty:o(`There are no receivers.
没有接收方。`)}),t(R,{title:o(`Undelivered notifications
未送达的通知`),children:t(Se,{label:o(`Undelivered notifications
未送达的通知`),list:r,columns:fl(),keyOf:({seq:s})=>String(s),empty:o(`There are no undelivered notifications.
没有未送达的通知。`)})})]})}q(["expired","已过期"]);function gl(){let e={job:o(`Job
作业`),labels:o(`Labels
标签`),...!ze({to:"administer"})&&{node:o(`Node
节点`)}},[n,r]=k("job");return t(g,{children:[t(oe,{name:"kind",label:o(`Silence by
静音范围`),options:Object.entries(e),onChange:s=>r(s.currentTarget.value)}),t(M,{name:n,label:e[n]??"",required:!0,autofocus:!0,placeholder:n==="labels"?"team=data, tier=batch":void 0},n),n!=="node"&&t(jt,{})]})}var bl=e=>({namespace:K(e,"namespace").trim(),job:K(e,"job").trim(),labels:tt(e,"labels"),node:K(e,"node").trim()}),yl=()=>({verb:o(`Create a silence
创建静音`),icon:"plus",body:t(g,{children:[t(gl,{}),t(ws,{})]}),targets:[{name:"",requires:{to:"operate"},perform:e=>j("POST","/v1/silences",{...bl(e),...vs(e)})}]}),wl=()=>[{title:o(`Subject
对象`),cell:e=>t("strong",{children:t(F,{text:ks(e)})})},{title:o(`State
状态`),width:110,show:"minor",cell:({ended:e})=>t(S,{state:e?"expired":"muted"})},{title:o(`Ends
结束时间`),width:180,cell:e=>t(C,{at:e.ends_at})},{title:o(`Reason
原因`),cell:({reason:e})=>t(F,{text:e})},{title:o(`By
操作者`),width:130,show:"minor",cell:({by:e})=>t(F,{text:e})},{title:o(`Held back
已拦截`),width:100,show:"minor",cell:({suppressed:e})=>$(e)},{...Ke(e=>e.ended?[]:[{...xs(e),verb:o(`Expire
结束`)}]),width:100}];function vl(){let e=w("ended")!=="",n=ae("/v1/silences",{...Qe(),ended:e},{on:["audit","notification"],every:1e4});return t(D,{title:o(`Silences
静音`),actions:t(I,{action:yl()}),children:[t("p",{class:"description",children:o(`A silence holds back alerts for everyone. A problem that remains when it ends is reported then.
静音期间，告警对所有人暂停发送。结束时仍存在的问题届时会发出通知。`)}),t(mt,{children:t(Ae,{label:o(`Show expired silences
显示已过期的静音`),checked:e,onChange:()=>X(ht({ended:e?null:1}))})}),t(Se,{label:o(`Silences
静音`),list:n,columns:wl(),keyOf:({id:r})=>r,empty:o(`There are no silences.
没有静音。`)})]})}function jn({label:e,text:n,onChange:r,diagnostics:s,reveal:a}){let i=ne(null),[l,m]=k(),c=ne({label:e,text:n,onChange:r});c.current={label:e,text:n,onChange:r},re(()=>{let d;return import("./codeview-PCMP7Q2K.js").then(({CodeView:u})=>{let{label:h,text:f,onChange:b}=c.current,y=b&&(_=>c.current.onChange?.(_));i.current&&m(d=new u(i.current,h,f,y))},()=>m("failed")),()=>d?.destroy()},[]);let p=l==="failed"?void 0:l;return ve(()=>p?.setText(n),[p,n]),re(()=>p?.mark(s??[]),[p,s]),re(()=>a&&p?.reveal(a),[p,a]),t(g,{children:[!l&&t(ke,{}),l==="failed"&&t(v,{tone:"bad",children:o(`This part of the page could not be loaded. Reload it.
页面的这一部分加载失败，请刷新页面。`)}),t("div",{class:"editor",ref:i,hidden:!p})]})}function Ls(e){let[n,r]=e,s=n===255&&r===254?"utf-16le":n===254&&r===255?"utf-16be":"utf-8";try{let a=new TextDecoder(s,{fatal:!0}).decode(e);return a.includes("\0")?void 0:a.replace(/\r\n?/g,`
`)}catch{return}}function As(e){let n=new Map,r=0;return e.split(/\r?\n/).forEach((s,a)=>{let[,i,l=""]=/^\s*([^\s=]+)\s*=\s?(.*)$/s.exec(s)??[];i?n.set(i,l):s.trim()&&(r||=a+1)}),{values:Object.fromEntries(n),bad:r}}async function Dn(e){if(e.size>16777216)throw new de(o(`{name} is larger than 16 MiB.
{name} 超过 16 MiB。`,{name:e.name}));let n=Ls(new Uint8Array(await e.arrayBuffer()));if(n===void 0)throw new de(o(`{name} is not a UTF-8 text file. Save it as UTF-8 and open it again.
{name} 不是 UTF-8 文本。请另存为 UTF-8 后重新打开。`,{name:e.name}));return n}q(["off","已关闭"]);var xl={crontab:"crontab",systemd:"systemd",dkron:"Dkron",nomad:"Nomad","xxl-job":"XXL-JOB",cronicle:"Cronicle",kubernetes:"Kubernetes"},Tl=e=>e==="crontab"||e==="systemd",Ns="*";async function Cl(e,n){let r=["format","node","timezone","user","smtp","kind","cron"],{format:s="",node:a,...i}=Object.fromEntries(r.map(u=>[u,K(e,u).trim()])),l=K(e,"text"),m=l.trim()?[...n,{name:s,text:l}]:n,c=a===Ns?{anywhere:!0}:{node:a},{parts:p,notes:d}=await j("POST","/v1/import",{format:s,files:m,...c,...i});if(p.length>1)throw new de(o(`These jobs do not fit into one file. Import fewer, or use rota import --out.
这些作业无法放入一个文件。请分批导入，或使用 rota import --out。`));return{name:`${s}.hcl`,text:p[0]??"",notes:d}}function _l(){let[e,n]=k(""),r=x(P("/v1/nodes",{q:e.trim()})).data,s=(r?.items??[]).filter(({status:l})=>l!=="left").map(({name:l})=>[l,l]),[a,i]=k(!1);return r?.next_page_token&&!a&&i(!0),t(g,{children:[a&&t(M,{label:o(`Filter by name
按名称筛选`),type:"search",value:e,onInput:l=>n(l.currentTarget.value)}),t(oe,{name:"node",label:o(`Node
节点`),options:[...s,[Ns,o(`Any node
任意节点`)]]},s.join())]})}function Sl({format:e}){return t(g,{children:[Tl(e)&&t(_l,{}),t(M,{label:o(`Time zone
时区`),name:"timezone",placeholder:"UTC"}),t(M,{label:o(`Default user
用户（条目未指定时）`),name:"user"}),t(M,{label:o(`Mail server
邮件服务器`),name:"smtp",placeholder:"localhost:25"}),e==="crontab"&&t(g,{children:[t(oe,{name:"kind",label:o(`Crontab type
crontab 类型`),options:[["",o(`Detect automatically
按内容判断`)],["user",o(`User crontab
用户 crontab`)],["system",o(`System crontab
系统 crontab`)],["anacron","anacron"]]}),t(oe,{name:"cron",label:o(`Cron implementation
cron 程序`),options:[["",o(`Unknown
未知`)],["debian","Debian"],["cronie","cronie"]]})]})]})}function $s({onImported:e,onClose:n}){let[r,s]=k("crontab"),[a,i]=k([]),[l,m]=k(!1),[c,p]=k({}),d=ne(null),u=y=>p({error:Q(y).message}),h=y=>{p({}),Promise.all(Array.from(y??[],async _=>({name:_.name,text:await Dn(_)}))).then(_=>i(O=>[...O.filter(({name:W})=>!_.some(ie=>ie.name===W)),..._]),u)},f=y=>{y.dataTransfer?.types.includes("Files")&&(y.preventDefault(),y.type==="drop"&&h(y.dataTransfer.files))},b=y=>{y.preventDefault(),p({busy:!0}),Cl(new FormData(y.currentTarget),a).then(e).then(n,u)};return t(wn,{wide:!0,title:o(`Import from another scheduler
从其他调度器导入`),onClose:n,children:t("form",{class:"import",onSubmit:b,onDragOver:f,onDrop:f,children:[t("div",{class:"options",children:[t(oe,{name:"format",label:o(`Format
格式`),options:Object.entries(xl),value:r,onChange:y=>s(y.currentTarget.value)}),t(Sl,{format:r})]}),t("label",{class:"field",children:[o(`Paste the text, or drop files here
粘贴文本，或将文件拖到此处`),t("textarea",{name:"text",class:"mono",wrap:"off",spellcheck:!1,onInput:y=>m(y.currentTarget.value.trim()!=="")})]}),a.length>0&&t("div",{class:"targets",children:[a.map(({name:y})=>t("span",{class:"tag",children:y},y)),t("button",{type:"button",class:"link",onClick:()=>i([]),children:o(`Remove the files
移除文件`)})]}),c.error&&t(v,{tone:"bad",children:c.error}),t("div",{class:"ends",children:[t("button",{type:"button",onClick:()=>d.current?.click(),children:o(`Open a file
打开文件`)}),t("input",{type:"file",multiple:!0,hidden:!0,ref:d,onChange:({currentTarget:y})=>{h(y.files),y.value=""}}),t("button",{type:"submit",class:"primary",disabled:c.busy===!0||!l&&a.length===0,children:o(`Open in the editor
放入编辑器`)})]})]})})}q(["leader","主节点"]);var Pl=400,Rl=1e3;async function Ll({name:e,text:n,variables:r,shadow:s},a){let{values:i,bad:l}=As(r);if(l)throw new de(o(`Line {n} of the variables must have the form NAME=VALUE.
变量的第 {n} 行不是 NAME=VALUE 格式。`,{n:l}),400);return j("POST",P("/v1/plan",{namespace:a,with_body:!0}),{files:[{name:e,text:n}],variables:i,shadow:s})}function In({name:e,text:n,variables:r,shadow:s},a){let[i,l]=k({answered:""}),[m,c]=k(0),p=ne({busy:!1,missed:!1,took:0});re(()=>{let u=0,h=()=>{u=0,c(f=>f+1)};return Vr(()=>({on:["job","pool","leader"]}),()=>u||=setTimeout(h,Math.max(Rl,Zr(p.current.took))))},[]),re(()=>{if(!i.error||!xn(i.error))return;let u=setTimeout(()=>c(h=>h+1),Lt);return()=>clearTimeout(u)},[i]);let d=JSON.stringify([e,n,r,s,a]);return re(()=>{let u=p.current,f=setTimeout(()=>{if(u.missed=u.busy)return;u.busy=!0;let b=performance.now();Ll({name:e,text:n,variables:r,shadow:s},a).then(y=>l({answered:d,plan:y}),y=>l({answered:d,error:Q(y)})).finally(()=>{u.busy=!1,u.took=performance.now()-b,u.missed&&c(y=>y+1)})},Pl);return()=>clearTimeout(f)},[d,e,n,r,s,a,m]),{...i,request:d}}var rt=100,Gt=({jobs:e,pools:n=[],receivers:r=[],declared:s=[]})=>e.some(a=>a.action!=="none")||[...n,...r,...s].some(({changed:a})=>a),Jn=({created:e,changed:n})=>e?"create":n?"update":"none",Mn=({of:e})=>e.length>rt?t(B,{children:o(`and {n} more
另有 {n} 项`,{n:e.length-rt})}):null;function Es({of:e=[]}){return t(g,{children:e.slice(0,rt).map(n=>t(v,{tone:"warn",children:n},n))})}function Os({error:e,onReveal:n}){return e.diagnostics.length===0?t(v,{tone:"bad",children:e.message}):t(g,{children:[e.diagnostics.slice(0,rt).map((r,s)=>t(v,{tone:"bad",children:[r.line>0&&t("button",{class:"link place",onClick:()=>n(r),children:[r.file,":",r.line,":",r.column]})," ",t("strong",{lang:"en",children:r.summary}),t("p",{lang:"en",children:r.detail})]},s)),t(Mn,{of:e.diagnostics})]})}function Al({change:e}){let n=r=>t(C,{at:r,zone:e.timezone});return t(se,{rows:[[o(`Last run
上次运行`),n(e.last_run)],[o(`Next run before the change
变更前的下次运行`),n(e.old_next)],[o(`Next run after the change
变更后的下次运行`),n(e.new_next)]]})}function Nl({job:e,zone:n}){return t("section",{class:"planned",children:[t("h3",{children:[t(S,{state:e.action})," ",t(Ge,{id:T(e.job)}),e.paused&&t(S,{state:"paused"}),e.shadow&&t(S,{state:"shadow"})]}),!!e.changes?.length&&t(Tn,{changes:e.changes}),e.time_change&&t(Al,{change:e.time_change}),!!e.next?.length&&t("small",{children:o(`Due next
即将触发`)}),!!e.next?.length&&t("ol",{"aria-label":o(`Due next
即将触发`),children:e.next.map(r=>t("li",{children:t(C,{at:r,zone:n})},r))})]})}function Fs({of:e=[]}){return t(g,{children:e.slice(0,rt).map(n=>t("section",{class:"planned",children:[t("h3",{children:[t(S,{state:Jn(n)})," ",o(`Receiver {name}, {kind}
接收方 {name}（{kind}）`,{name:T(n),kind:n.kind})]}),n.attributes&&t("small",{children:n.attributes.join(", ")})]},T(n)))})}function js({of:e=[]}){return t(g,{children:e.slice(0,rt).map(({kind:n,namespace:r,name:s="",...a})=>t("section",{class:"planned",children:t("h3",{children:[t(S,{state:Jn(a)})," ",n==="calendar"?o(`Calendar {name}
日历 {name}`,{name:T({namespace:r,name:s})}):n==="executor_app"?o(`Executor app {name}
执行器应用 {name}`,{name:T({namespace:r,name:s})}):o(`Defaults for namespace {namespace}
命名空间 {namespace} 的默认值`,{namespace:r})]})},`${n} ${r}/${s}`))})}function Ds({of:e}){return t("section",{class:"planned notes",children:[t("h3",{children:o(`Import notes
导入说明`)}),e.length===0&&t("p",{class:"muted",children:o(`Everything was converted.
所有内容均已转换。`)}),e.slice(0,rt).map(({file:n,line:r,level:s,message:a},i)=>t("p",{children:[t(S,{state:s})," ",t("span",{class:"mono",children:r?`${n}:${r}`:n})," ",t("span",{lang:"en",children:a})]},i)),t(Mn,{of:e})]})}function Bn({plan:e}){let n=({job:s})=>e.apply?.jobs?.find(({namespace:a,name:i})=>a===s.namespace&&i===s.name)?.schedules?.find(a=>a.timezone)?.timezone,r=e.jobs.toSorted((s,a)=>+(s.action==="none")-+(a.action==="none"));return t(g,{children:[t(Es,{of:e.warnings}),e.pools?.map(s=>t("section",{class:"planned",children:t("h3",{children:[t(S,{state:Jn(s)})," ",o(`Pool {name}, limit {n}
资源池 {name}，上限 {n}`,{name:s.name,n:s.limit})]})},s.name)),t(Fs,{of:e.receivers}),t(js,{of:e.declared}),r.slice(0,rt).map(s=>t(Nl,{job:s,zone:n(s)},T(s.job))),t(Mn,{of:r}),!Gt(e)&&t(B,{children:o(`Nothing would change.
没有任何变更。`)})]})}function Is({answer:e}){return t("div",{class:"saved",role:"status",children:[t(v,{tone:"info",children:o(`Saved.
已保存。`)}),t(Es,{of:e.warnings}),t(Fs,{of:e.receivers}),t(js,{of:e.declared}),e.items.slice(0,rt).map(n=>t("section",{class:"planned",children:t("h3",{children:[t(S,{state:Jn(n)})," ",t(Rn,{id:T(n.job)}),n.shadow&&t(S,{state:"shadow"}),t("span",{class:"muted",children:o(`Version {version}
版本 {version}`,{version:String(n.version)})})]})},T(n.job))),t(Mn,{of:e.items})]})}var No="(form)";async function $o(e,n){let r=await j("GET",H(e,"",{version:n}));return r.inherits_notify&&r.spec&&(r.spec.notify=r.spec.notify?.filter(({task:s})=>s)),r}async function zn({apply:e},n){try{return await j("PUT","/v1/jobs",{...e,expect:n.length>0?n:void 0})}catch(r){if(!Q(r).message.includes('unknown field "expect"'))throw r;return j("PUT","/v1/jobs",e)}}var Eo=async e=>(await j("POST","/v1/print",{job:e})).text??"";function Js(e,n){let r=`${e} ${n}`,[s,a]=k({});return re(()=>{if(!n)return;let i=!1;return $o(e,n).then(({spec:l={}})=>Eo(l)).then(l=>i||a({data:l,of:r}),l=>i||a({error:Q(l),of:r})),()=>{i=!0}},[e,n,r]),s.of===r?s:{}}function Wn(e){let n=e?H(e,"/versions"):null,{data:r,of:s}=x(n,{on:["job"],job:e});return s===n&&r?.items||[]}var Oo=e=>e.replace(/^([\da-f]{12})[\da-f]{28,52}(?=-dirty$|$)/,"$1");function qn({versions:e,form:n}){let{file:r="",commit:s}=e.find(a=>a.commit)??e[0]??{};return s?t(v,{tone:"warn",children:o(`This job comes from Git ({file}, commit {commit}). Change it there: the next apply from Git undoes a change that is made here.
此作业来自 Git（{file}，提交 {commit}）。请在 Git 中修改：下次从 Git 应用时，在此处所做的更改会被覆盖。`,{file:r,commit:Oo(s)})}):!n||!r||r===No?null:t(v,{tone:"info",children:o(`This job was applied from {file}. The form keeps all settings, but not the comments and variables of that file.
此作业应用自 {file}。表单会保留所有设置，但不保留该文件中的注释和变量。`,{file:r})})}var $l=`job "hello" {
  schedule {
    cron     = "30 2 * * *"
    timezone = "Europe/Berlin"
  }

  task "greet" {
    driver  = "shell"
    command = "echo hello from $ROTA_NODE"
  }
}
`;function Ms({original:e,version:n,namespace:r}){let s=`draft ${w("job")}`,[a,i]=k(()=>({...pn("sessionStorage",s)})),[l,m]=k({}),[c,p]=k(),[d,u]=k(),[h,f]=k(!1),b=ne(null),y={...e,...a},{plan:_,error:O,request:W,answered:ie}=In(y,r),Pe=ie===W,le=l.saved?.request===W?l.saved.answer:void 0;ve(()=>_t("sessionStorage",s,le?void 0:a),[s,a,le]);let Ie=N=>{i(Y=>({...Y,...N,base:Y.base??(N.text===void 0?void 0:n)})),m(Y=>({...Y,saved:void 0})),p(void 0)},Xe=N=>m({error:Q(N).message}),ce=ze({to:"apply"}),Ct=Pe&&_!==void 0&&Gt(_)&&!l.busy&&!le,Ht=async()=>{if(!_)return;m({busy:!0});let N=n===void 0?[]:_.jobs.filter(({job:ue})=>T(ue)===w("job")),Y=await zn(_,N.map(({job:ue,action:Ye})=>({job:ue,version:Ye==="create"?0:n??0})));m({saved:{request:W,answer:Y}}),i(ue=>({...ue,base:Y.items.find(({job:Ye})=>T(Ye)===w("job"))?.version??ue.base})),gn()},an=N=>{let Y=N.files?.[0];Y&&Dn(Y).then(ue=>Ie({name:Y.name,text:ue,notes:void 0}),ue=>p(Q(ue).message)),N.value=""},ln=t(g,{children:[y.text!==e.text&&!le&&t("button",{onClick:()=>i({}),children:o(`Discard changes
放弃修改`)}),t("button",{onClick:()=>b.current?.click(),children:o(`Open a file
打开文件`)}),t("button",{"aria-disabled":ce!=="",title:ce||void 0,onClick:()=>f(!ce),children:o(`Import
导入`)}),h&&t($s,{onImported:Ie,onClose:()=>f(!1)}),t("input",{type:"file",hidden:!0,ref:b,onChange:N=>an(N.currentTarget)})]}),vo=t(g,{children:[t("label",{class:"shadow-mode",title:o(`New jobs record their scheduled times, but start no runs until you release them.
新作业只记录计划时间，转为正式之前不启动运行。`),children:[t("input",{type:"checkbox",checked:y.shadow??!1,onChange:N=>Ie({shadow:N.currentTarget.checked})}),o(`Shadow mode
影子模式`)]}),t(kn,{class:"primary save",off:!Ct,denied:ce,onClick:()=>{Ht().catch(Xe)},children:o(`Save
保存`)})]});return t("div",{class:"columns workbench",children:[t(R,{title:y.name,actions:ln,children:[t(jn,{label:o(`Job file
作业文件`),text:y.text,onChange:N=>Ie({text:N}),diagnostics:Pe?O?.diagnostics.filter(({file:N})=>N===y.name):void 0,reveal:d}),t("div",{class:"card-foot",children:[t("label",{class:"field",children:[o(`Namespace
命名空间`),t("input",{value:w("ns"),placeholder:r,onInput:N=>Je({ns:N.currentTarget.value})})]}),t("label",{class:"field",children:[o(`Variables
变量`),t("textarea",{rows:1,placeholder:"NAME=VALUE",value:y.variables,onInput:N=>Ie({variables:N.currentTarget.value})})]})]})]}),t(R,{title:o(`Planned changes
保存后的效果`),actions:vo,children:t("div",{class:"plan",tabIndex:0,role:"group","aria-label":o(`Planned changes
保存后的效果`),"aria-busy":!Pe,children:[a.base!==void 0&&n!==void 0&&n>a.base&&t(v,{tone:"warn",children:o(`You started editing version {base}. Saving will replace version {version}, which was applied after that.
您的修改基于版本 {base}。保存将覆盖此后应用的版本 {version}。`,{base:String(a.base),version:String(n)})}),xo.value&&t(v,{tone:"warn",children:xo.value}),l.error&&t(v,{tone:"bad",children:l.error}),c&&t(v,{tone:"bad",children:c}),le&&t(Is,{answer:le}),ce&&t(v,{tone:"info",children:ce}),O&&!ce&&t(Os,{error:O,onReveal:N=>u({...N})}),a.notes&&t(Ds,{of:a.notes}),_&&!le&&t(Bn,{plan:_})]})})]})}var El=({form:e,text:n,verified:r})=>e==="json"||!r&&/\b(var|local)[.[]|\bfile\(/.test(n);function Ol({job:e,source:n,namespace:r}){let s=El(n)&&w("form")!=="hcl",a=Js(e,s?n.version:0),{name:i}=et(e);return t(g,{children:[s&&n.form==="hcl"&&t(v,{tone:"info",children:[o(`The job's file uses variables or other files, so the editor shows their values.
此作业的文件使用了变量或其他文件，因此编辑器显示的是它们的值。`)," ",t("a",{href:E({form:"hcl"}),children:o(`Edit the original source
编辑应用时的原文`)})]}),t(z,{of:s?a:{data:n.text},children:l=>t(Ms,{version:n.version,original:{name:`${i}.${s?"hcl":n.form}`,text:l,variables:""},namespace:r})})]})}function Fl(){let e=w("job"),n=e?H(e,"/source"):null,r=x(n,{on:["job"],job:e}),s=Wn(e),a=w("ns").trim()||(e?et(e).namespace:yn()),i=t("a",{class:"button",href:P("/ui/edit",{job:e}),children:o(`Use the form
使用表单`)});return t(D,{title:o(`Apply
应用`),actions:i,fill:!0,children:[t(qn,{versions:s}),vt.value?e?t(z,{of:r.error||r.of===n?r:{},children:l=>t(Ol,{job:e,source:l,namespace:a},[vt.value,e].join())}):t(Ms,{original:{name:"jobs.hcl",text:$l,variables:""},namespace:a},vt.value):t(ke,{})]})}function Fo({of:{principal:e,kind:n,claimed:r,address:s}}){let a=[e&&L(n),r&&o(`name not verified
名称未经验证`),s].filter(Boolean).join(" · ");return t("span",{title:`${e??L(n)} · ${a}`,children:[e??L(n)," ",t("small",{children:a})]})}var jl=()=>[{title:o(`Time
时间`),width:te,cell:e=>t(C,{at:e.time})},{title:o(`Change
操作`),width:160,cell:e=>L(e.command)},{title:o(`Subject
对象`),cell:({subject:e})=>t(F,{text:e})},{title:o(`By
操作者`),cell:e=>t(Fo,{of:e})}];function Dl(){let e={subject:w("subject").trim(),principal:w("principal").trim()},n=ae("/v1/audit",e,{on:["audit"]});return t(D,{title:o(`Audit
审计`),fill:!0,children:[t(xe,{children:[t(nt,{name:"subject",label:o(`Filter by subject
按对象筛选`),main:!0}),t(nt,{name:"principal",label:o(`Exact user
操作者（全名）`)})]}),t(Ft,{list:n,label:o(`Audit
审计`),columns:jl(),keyOf:({seq:r})=>String(r),empty:o(`No change matches the filter.
没有符合条件的操作。`)})]})}var Il=.85;function Fe({used:e,limit:n,text:r}){let s=n>0?Math.min(e/n,1):0;return t("span",{class:"meter",children:[t("span",{class:"track",children:t("span",{class:s>=Il?"warn":"busy",style:{width:`${s*100}%`}})}),r??`${$(e)} / ${$(n)}`]})}function Qt(e){let n=Math.min(Math.floor(Math.log2(Math.max(e,1))/10),4),r=e/1024**n;return`${r.toFixed(n>0&&r<10?1:0)} ${["B","KiB","MiB","GiB","TiB"][n]??""}`}var jo=(e=0)=>`${Math.round(e*100)}%`,Jl=e=>`${e.days?.join(",")??""} ${[e.from,e.to].join("–")} ${e.timezone??"UTC"}: ${o(`{min} to {max} nodes
{min} 到 {max} 个节点`,{min:e.min,max:e.max})}`;function Ml({steps:e}){return t("span",{class:"spaced",children:e.map(({request:n,state:r,name:s,error:a})=>t("span",{title:a,children:t(S,{state:r,children:[s,L(r),a].filter(Boolean).join(" · ")})},n))})}var Bl=()=>[{title:o(`Time
时间`),width:te,cell:({at:e})=>t(C,{at:e})},{title:o(`Decision
决策`),width:190,cell:({kind:e,nodes:n,want:r})=>`${e==="up"?o(`Scale up
扩容`):o(`Scale down
缩容`)} ${n} → ${r}`},{title:o(`Load
负载`),width:80,show:"minor",cell:({load:e})=>jo(e)},{title:o(`Reason
原因`),cell:({reason:e})=>t(F,{text:e})},{title:o(`Steps
步骤`),cell:Ml}];function zl({events:e}){let n=e.flatMap(({steps:r})=>r.flatMap(({state:s,request:a})=>s==="missing"?a:[])).join(", ");return n===""?null:t(v,{tone:"bad",children:[o(`Scaling up is suspended, because the machines of {requests} have not joined. Terminate them at the provider, then run:
已停止购买：{requests} 的机器未加入。请先在提供方释放它们，然后执行：`,{requests:n})," ",t("code",{children:"rota autoscale resume"})]})}function Wl({settings:e}){let n=x("/v1/nodes/summary",{on:["node","run"],every:5e3}).data,r=s=>n?n.servers[s]+n.workers[s]:0;return t("div",{class:"card padded",children:t(se,{rows:[[o(`Provider
提供方`),e.provider?L(e.provider):o(`off
已关闭`)],[o(`Nodes ready
就绪节点`),n&&String(r("ready_for_jobs"))],[o(`Load
负载`),n&&t(Fe,{used:r("load"),limit:r("capacity")})],[o(`Limits
范围`),e.provider&&o(`{min} to {max} nodes
{min} 到 {max} 个节点`,{min:e.min??0,max:e.max??0})],[o(`Limits by time of day
分时段范围`),e.hours?.map(Jl).join(" · ")],[o(`New nodes per hour
每小时最多新增`),e.max_per_hour],[o(`Managed join tokens
所管理工作节点的加入令牌`),e.worker_tokens?.join(", ")],[o(`Scale up above
扩容阈值`),e.provider&&jo(e.scale_up_at)],[o(`Scale down below
缩容阈值`),e.provider&&jo(e.scale_down_at)],[o(`Window
观察窗口`),e.provider&&ot(e.window)],[o(`Scale-up cooldown
扩容冷却`),e.provider&&ot(e.up_cooldown)],[o(`Scale-down cooldown
缩容冷却`),e.provider&&ot(e.down_cooldown)]]})})}function ql(){let e=x("/v1/autoscale",{on:["node","audit"],every:5e3});return t(D,{title:o(`Autoscaling
自动伸缩`),children:t(z,{of:e,children:({settings:n,events:r})=>t(g,{children:[t(zl,{events:r}),t(pe,{of:e.data}),t(Wl,{settings:n}),t(R,{title:o(`Decisions
决策`),children:n.provider||r.length>0?t(J,{label:o(`Decisions
决策`),columns:Bl(),rows:r,keyOf:({index:s})=>String(s),empty:o(`None yet.
暂无。`)}):t(B,{children:[t("p",{children:o(`Autoscaling is off. An admin can turn it on with:
自动伸缩未开启。管理员可用以下命令开启：`)}),t("code",{children:"rota autoscale set --help"})]})})]})})})}q(["off","已关闭"]);var Do=["30 2 * * *","*/15 9-17 * * MON-FRI","0 6 1 * *","@weekly"],Vl=["UTC",...Intl.supportedValuesOf("timeZone")];function Hl({dst:e}){if(!e)return null;let n=e==="gap"?o(`The clock change skips this time, so the job runs right after the change.
该时间被时钟跳过，因此在其后立即运行。`):o(`This time occurs twice because of the clock change.
该时间会出现两次。`);return t("span",{class:"spaced",title:n,children:[t(S,{state:"late",children:L(e)}),n]})}var Ul=e=>[{title:o(`Due
计划时间`),width:te,cell:({time:n})=>t(C,{at:n,zone:e})},{title:e,width:230,show:"minor",cell:({time:n})=>t("span",{class:"mono local",children:n})},{title:o(`From now
距现在`),width:130,cell:({time:n})=>t(Nt,{at:n})},{title:o(`Daylight saving
夏令时`),cell:Hl}];function Io({name:e,label:n,placeholder:r,list:s}){return t("label",{class:"field",children:[n,t("input",{name:e,class:e==="expr"?"mono":"","data-key":e==="expr"?"/":void 0,list:s,value:w(e),placeholder:r,spellcheck:!1,autocomplete:"off",onInput:a=>Je({[e]:a.currentTarget.value})})]})}function Gl(){let e=w("expr").trim()||Do[0],n=w("tz").trim()||"UTC",r=x(P("/v1/cron",{expr:e,tz:n,after:w("after").trim(),lang:fe.value}),{every:1e4});return t(D,{title:o(`Cron
Cron`),zone:V(void 0,n),children:[t("div",{class:"card padded cron",children:[t(Io,{name:"expr",label:o(`Expression
表达式`),placeholder:Do[0]??""}),t(Io,{name:"tz",label:o(`Time zone
时区`),placeholder:n,list:"zones"}),t(Io,{name:"after",label:o(`After
之后`),placeholder:"2027-03-27T00:00:00Z"}),t("datalist",{id:"zones",children:Vl.map(s=>t("option",{value:s},s))}),t("p",{class:"spaced",children:[t("span",{class:"muted",children:o(`Minute, hour, day of month, month, day of week; or with seconds first. Try:
依次为分、时、日、月、星期，最前面可加秒。例如：`)}),Do.map(s=>t("a",{class:"tag mono",href:E({expr:s}),children:s},s))]})]}),t(z,{of:r,children:({words:s,timezone:a,times:i})=>t(R,{title:s,class:"cron-times",children:t(J,{label:o(`Due times
计划时间`),columns:Ul(a),rows:i,keyOf:({time:l})=>l,empty:o(`This expression has no future times.
不会再触发。`)})})})]})}q(["leader","主节点"]);function Ql({from:e,until:n,restarted:r}){let s=G(A(n)-A(e)),a=r?o(`for at most {duration}; nodes were down
最多持续{duration}，期间节点停机`,{duration:s}):o(`for {duration}
持续{duration}`,{duration:s});return{id:`outage ${e??""}`,at:A(e),kind:"leader",state:"no_leader",subject:"",detail:a}}var Jo=[["leader","leader_elected,leader_transferred"],["node","node_joined,node_lost,node_stopped,node_back,node_left,agent_restarted,agent_crashed,version_changed"],["problem","problem_started,problem_ended"],["cluster","format_raised,clock_set,backup_restored"]];function Kl({from:e,to:n,problem:r,text:s,kind:a},i){return i==="problem"?`${L(r??"")}: ${s}`:a==="agent_crashed"?o(`Restarted after a crash, a kill or a power cut
在崩溃、被强制终止或断电后重新启动`):e?n?`${e} → ${n}`:a==="backup_restored"?o(`Backup of {from}
{from} 的备份`,{from:e}):o(`Previously {from}
此前为 {from}`,{from:e}):""}function Zl(e){let{seq:n,at:r,kind:s,node:a="",namespace:i,job:l,more:m=0,more_nodes:c=[]}=e,p=Jo.find(([,h])=>h.split(",").includes(s))?.[0]??"cluster",d=m>0&&o(`Other workers: {more} ({names})
另有 {more} 个工作节点（{names}）`,{more:m,names:c.join(", ")+(m>c.length?", …":"")}),u=[Kl(e,p),d].filter(Boolean).join(" · ");return{id:`history ${n}`,at:A(r),kind:p,state:s,subject:a,detail:u,job:i&&l?T({namespace:i,job:l}):void 0}}var Xl=()=>[{title:o(`Time
时间`),width:te,cell:({at:e,job:n})=>t(C,{at:e,job:n})},{title:o(`Kind
类型`),width:110,show:"minor",cell:({kind:e})=>L(e)},{title:o(`Event
事件`),width:170,cell:({state:e})=>t(S,{state:e})},{title:o(`Subject
对象`),share:16,cell:({subject:e,job:n})=>n?t(Te,{id:n}):e?t(ct,{names:[e]}):t(me,{})},{title:o(`Details
详情`),cell:({subject:e,job:n,detail:r})=>t(F,{text:[n&&e,r].filter(Boolean).join(" · "),job:n})},{title:o(`Run
运行`),width:134,show:"minor",cell:({run:e})=>t(ee,{id:e})}],Yl="draining,maintenance,standby,faulty";function ec(){let e=Jo.find(([d])=>d===w("kind"))?.[1],n=x(P("/v1/cluster-events",{kinds:e,per_page:1e3}),{on:["leader","node"],every:5e3}),r=x("/v1/outages",{on:["leader"],every:1e4}),s=x("/v1/nodes?role=server&per_page=1000",{on:["node"]}),a=x(`/v1/nodes?role=worker&state=${Yl}&per_page=1000`,{on:["node"]}),i=x("/v1/notifications?namespace=*&per_page=1000",{on:["notification"]}),l=[n,r,s,a,i],[m]=[n.data,r.data,i.data].sort((d,u)=>A(u?.incomplete?.complete_from)-A(d?.incomplete?.complete_from)),c=[...n.data?.items.map(Zl)??[],...Br.value,...r.data?.items.map(Ql)??[],...[s,a].flatMap(({data:d})=>d?.items??[]).filter(d=>Wr(d.set_status,d)).map(d=>zr(d,d.set_status)),...i.data?.items.map(d=>qr(d))??[]],p=[...new Map(c.map(d=>[d.id,d])).values()].filter(({kind:d})=>!w("kind")||d===w("kind")).sort((d,u)=>u.at-d.at);return t(D,{title:o(`Events
事件`),fill:!0,children:[t(xe,{children:[t(Ve,{name:"kind",label:o(`Kind
类型`),all:o(`Any kind
所有类型`),words:[...Jo.map(([d])=>d),"notification"]}),t("span",{class:"muted",children:o(`Delivered notifications and earlier drains appear only if this tab has seen them.
已送达的通知和较早的排空操作仅在本标签页观察到时才会显示。`)})]}),t(ge,{of:l.find(({error:d})=>d)??{}}),t(pe,{of:m}),t(J,{main:!0,label:o(`Events
事件`),columns:Xl(),rows:l.every(({data:d,error:u})=>d??u)?p:void 0,keyOf:({id:d})=>d,empty:o(`There are no events.
没有事件。`)})]})}function Vn({namespace:e,name:n}){let r=T({namespace:e,name:n});return t("a",{class:"name",href:P("/ui/executors",{ns:e,app:n}),title:r,children:t(Ge,{id:r})})}var tc=e=>({verb:o(`Delete
删除`),dangerous:!0,body:t("p",{children:o(`The app's executors can no longer register. An app cannot be deleted while a job or a run calls it.
该应用的执行器将无法再注册。仍被作业或运行调用的应用不能删除。`)}),targets:[{name:Z(T(e)),requires:{to:"administer"},perform:()=>j("DELETE",P(`/v1/executor-apps/${encodeURIComponent(e.name)}`,{namespace:e.namespace}))}]});function nc({app:e}){return e.token_missing?t(S,{state:"missing",children:o(`token missing
缺少令牌`)}):e.executors>0?t(S,{state:"ok"}):t(S,{state:"degraded",children:o(`no executor
没有执行器`)})}var oc=()=>[{title:o(`App
应用`),cell:e=>t(Vn,{...e})},{title:o(`State
状态`),width:150,cell:e=>t(nc,{app:e})},{title:o(`Executors
执行器`),width:100,cell:e=>$(e.executors)},{title:o(`Running
运行中`),width:90,show:"minor",cell:e=>$(e.running)},{title:o(`Networks
网段`),show:"minor",cell:e=>t(F,{text:e.networks.join(", ")})},{title:o(`Token secret
令牌所在的机密`),show:"minor",cell:e=>t(F,{text:e.token_secret})},{...Ke(e=>[tc(e)]),width:90}],rc=()=>[{title:o(`Address
地址`),cell:({address:e})=>t(F,{text:e})},{title:o(`Running
运行中`),width:90,cell:({running:e})=>$(e)},{title:o(`App
应用`),cell:({namespace:e,app:n})=>t(Vn,{namespace:e,name:n})},{title:o(`Registered
注册时间`),width:te,cell:e=>t(C,{at:e.registered_at})}];function sc(){return t(B,{children:[t("p",{children:o(`There are no executor apps. To connect an application:
没有执行器应用。接入应用的步骤：`)}),t("p",{children:o(`1. Set xxl_job_listen on the servers, and store the app's access token as a secret.
1. 在服务器上设置 xxl_job_listen，并将应用的访问令牌保存为机密。`)}),t("p",{children:o(`2. As an admin, apply a job file with an executor_app block.
2. 以管理员身份应用包含 executor_app 块的作业文件。`)}),t("p",{children:o(`3. Set the application's XXL-JOB admin address and token, and restart it.
3. 修改应用的 XXL-JOB 调度中心地址和令牌，然后重启应用。`)})]})}function ac(){let e={on:["audit"],every:3e3},n=ae("/v1/executor-apps",Qe(),e),r=ae("/v1/executors",{...Qe(),app:w("app")},e,"executors"),s=w("app")&&!n.data?.next_page_token&&n.rows?.filter(({name:a})=>a===w("app"));return t(D,{title:o(`Executors
执行器`),children:[t("p",{class:"description",children:o(`Executors are instances of your applications. They run the handlers of xxl-job tasks.
执行器是应用的实例，负责运行 xxl-job 任务的处理器（JobHandler）。`)}),t(mt,{children:t(Pn,{name:"app",label:o(`App
应用`)})}),n.data?.items.length===0&&!w("page")?t(sc,{}):t(g,{children:[t(Se,{label:o(`Executor apps
执行器应用`),list:s?{...n,rows:s}:n,columns:oc(),keyOf:T,empty:o(`No app matches the filter.
没有符合条件的应用。`)}),t(R,{title:o(`Registered executors
已注册的执行器`),children:t(Se,{label:o(`Registered executors
已注册的执行器`),list:r,columns:rc(),keyOf:({namespace:a,app:i,address:l})=>`${a}/${i} ${l}`,empty:o(`No executor is registered. If a server refused one, its log has the reason.
没有已注册的执行器。如果注册被拒绝，服务器的日志中有原因。`)})})]})]})}var Bs=e=>/(?<!\$)\$\{/.test(e),zs=e=>/(?<!\$)\$\{expr\./.test(e),Ws=e=>e.split("${").join("$${"),qs=e=>e.split("$${").join("${"),Me=(e=[],n,r)=>e.map((s,a)=>a===n?{...s,...r}:s),Be=(e=[],n)=>e.filter((r,s)=>s!==n),It=(e=[],n,r)=>[...e.filter(s=>s!==n),...r?[n]:[]];function Hn(e,n=[]){let r=n.length+1;for(;n.some(({name:s})=>s===`${e}${r}`);)r++;return`${e}${r}`}function Vs({tasks:e=[],notify:n=[]},r=""){let s=JSON.stringify([e,n]);return s.includes(`{tasks.${r}.`)||s.includes(`"tasks.${r}.`)}function Hs(e,n,r){let s=a=>a===""&&!n?r:a;return{...e,schedules:e.schedules?.map(a=>({...a,timezone:s(a.timezone)}))}}function Mo(e,n,r){let s=e.tasks?.[n]?.name,a=l=>l===s?r:l,i=e.tasks?.map(l=>({...l,depends_on:l.depends_on&&[...new Set(l.depends_on.flatMap(m=>a(m)??e.tasks?.[n]?.depends_on??[]))],shards:l.shards&&{...l.shards,items_from:a(l.shards.items_from)}}));return{...e,tasks:r===void 0?Be(i,n):Me(i,n,{name:r}),output_from:a(e.output_from),notify:e.notify?.filter(({task:l})=>r!==void 0||l!==s).map(l=>({...l,task:a(l.task),params_from:a(l.params_from)}))}}var ic={exec:{process:!0},shell:{process:!0,script:!0},podman:{process:!0,image:!0},http:{request:!0},"xxl-job":{handler:!0}},Jt=e=>ic[e||"exec"]??{};function Us(e,n,r){let{process:s,script:a,image:i,request:l,handler:m}=Jt(n);return{driver:n,command:s?e.command:void 0,args:s&&!a?e.args:void 0,env:s?e.env:void 0,user:s?e.user??r:void 0,shell:void 0,http:l?{url:""}:void 0,handler:m?{app:"",name:""}:void 0,shards:e.shards?.per_executor?void 0:e.shards,container:i?{image:""}:void 0}}var Un=({handler:e,shards:n})=>n?.per_executor?"broadcast":e?.routing||"round_robin";function Gs({handler:e,shards:n},r){return r==="broadcast"?{handler:{...e,routing:void 0},shards:{...n,per_executor:!0}}:{handler:{...e,routing:r},shards:n?.per_executor?void 0:n}}function Qs({name:e,driver:n,command:r,http:s,container:a,handler:i}){return i?!e||!i.app||!i.name:!e||!(Jt(n).process&&!a?r:s?.url??a?.image??!0)}function Ks(e,n){let r=new Set(n?.tasks?.map(({command:a})=>a)),s=({driver:a,command:i})=>Jt(a).script&&i?.includes(`
`)&&!r.has(i)?i.replace(/\n?$/,`
`):i;return{...e,tasks:e.tasks?.map(a=>({...a,command:s(a)}))}}var Zs=e=>e.split(/[,，]/).map(n=>n.trim()).filter(Boolean);function Xs({operator:e="=",value:n="",values:r=[]}){if(e!=="="&&e!=="in")return;let s=e==="in"?r:[n];return s.every(a=>Zs(a)[0]===a)?s:void 0}function Bo(e){let n=Zs(e);return n.length===1?{operator:void 0,value:n[0],values:void 0}:{operator:"in",value:void 0,values:n}}var Ys=({overlap_by:e=[],schedules:n=[]},r="")=>e.includes(r)||n.some(({params:s={}})=>Object.hasOwn(s,r));function zo({add:e=[],mute:n=[]},r,s){return e.includes(s)||r.includes(s)&&!n.includes(s)&&!n.includes("all")}function ea(e=[],n,r,s,a){let i=e.find(c=>c.name===n)??{name:n},l={...i,add:It(i.add,s,!1),mute:It(i.mute,s,!1)};return zo(l,r,s)!==a&&l[a?"add":"mute"].push(s),(e.includes(i)?e.map(c=>c===i?l:c):[...e,l]).filter(({add:c,mute:p,after_failures:d})=>!!c?.length||!!p?.length||!!d)}function ta(e,n){let r=new Map,s="job";for(let a of e.split(`
`).slice(0,Math.max(0,n))){let i=/^ {2}(\w+) (".*" )?\{$/.exec(a)?.[1];i&&(s=`${i} ${r.get(i)??0}`,r.set(i,(r.get(i)??0)+1))}return s}q(["off","已关闭"]);var Kt=jr(0),Wo=Er([]);function U({label:e,value:n,onChange:r,error:s,hint:a=s,rows:i,wide:l,type:m="text",...c}){let p=dn(),d=s!==void 0;ve(()=>{if(d)return Kt.value++,()=>{Kt.value--}},[d]);let u={...c,id:p,value:n??"",spellcheck:!1,autocomplete:"off",autocapitalize:"off","aria-invalid":d,"aria-describedby":a&&`${p}-hint`,onInput:h=>r(h.currentTarget.value)};return t("div",{class:l??i?"field wide":"field",children:[t("label",{for:p,children:e}),i?t("textarea",{...u,class:"mono",rows:Math.min(20,Math.max(i,u.value.split(`
`).length))}):t("input",{...u,type:m}),a&&t("small",{id:`${p}-hint`,children:a})]})}function Ze({value:e,onChange:n,hint:r,...s}){let a=e??"",[i]=k(Bs(a)),[l]=k(zs(a)),m=Fr(Wo),c=s.rows??(a.includes(`
`)?1:void 0);if(!i)return t(U,{...s,rows:c,hint:r,value:qs(a),onChange:u=>n(Ws(u))});let p=l?o(`This value contains an expression. Edit it as HCL.
此值包含表达式，请以 HCL 编辑。`):o("In this value, ${…} is replaced when the task starts. Write $${ for the characters themselves.\n此值中的 ${…} 会在任务启动时被替换。如需这些字符本身，请写 $${。"),d=l?a.replace(/(?<!\$)\$\{expr\.(\d+)\}/g,(u,h)=>`\${${m[Number(h)]?.source??""}}`):a;return t(U,{...s,rows:c,hint:p,readOnly:l,value:d,onChange:n})}function je({label:e,name:n,value:r,options:s,onChange:a}){let i=Object.entries(r in s?s:{...s,[r]:r});return t(oe,{label:e,name:n,value:r,options:i,onChange:l=>a(l.currentTarget.value)})}function De({label:e,checked:n=!1,onChange:r}){return t(Ae,{label:e,checked:n,onChange:s=>r(s.currentTarget.checked)})}function Mt({label:e,children:n}){return t("div",{class:"field wide",role:"group","aria-label":e,children:[e,t("div",{class:"checks",children:n})]})}var na=[86400,3600,60,1];function kt({label:e,name:n,value:r,placeholder:s,onChange:a}){let[{amount:i,unit:l},m]=k(()=>{let d=Ee(r??"")/1e3,u=d?na.find(h=>d%h===0)??1:60;return{amount:d?String(d/u):"",unit:u}}),c=(d,u)=>{m({amount:d,unit:u}),a(Number(d)?`${(Number(d)*u).toFixed(3)}s`:void 0)},p=[o(`days
天`),o(`hours
小时`),o(`minutes
分钟`),o(`seconds
秒`)];return t("div",{class:"field",children:[e,t("div",{class:"amount",children:[t("input",{type:"number",name:n,min:0,step:"any","aria-label":e,placeholder:s,value:i,onInput:d=>c(d.currentTarget.value,l)}),t("select",{name:`${n}-unit`,"aria-label":o(`Unit of: {field}
{field}的单位`,{field:e}),value:l,onChange:d=>c(i,Number(d.currentTarget.value)),children:na.map((d,u)=>t("option",{value:d,children:p[u]},d))})]})]})}function qo({of:e}){return t(g,{children:[...new Set(e.map(({summary:n,detail:r})=>r||n))].map(n=>t(v,{tone:"bad",children:t("span",{lang:"en",children:n})},n))})}function Ne({title:e,problems:n=[],onRemove:r,children:s}){return t("div",{class:"item",role:"group","aria-label":e,children:[s,t(qo,{of:n}),r&&t("button",{type:"button",class:"link remove","aria-label":`${o(`Remove
移除`)} ${e}`,onClick:r,children:o(`Remove
移除`)})]})}function oa({spec:e,change:n,problemsOf:r}){let s=x(P("/v1/receivers",{namespace:e.namespace,per_page:1e3}),{on:["audit"]}),a={failure:o(`A run fails
运行失败`),recovered:o(`The job recovers
作业恢复`),missed:o(`A run is missed
错过运行`),late:o(`A run is late
运行延迟`),success:o(`A run succeeds
运行成功`)},i=({items:l})=>{let m=l.filter(c=>!c.spec.every);return m.length===0?t(B,{children:o(`This namespace has no receivers.
此命名空间没有接收方。`)}):m.map(({spec:{name:c,kind:p,on:d=[]}})=>{let u=e.receivers?.findIndex(h=>h.name===c)??-1;return t(Ne,{title:c,problems:r(`receiver ${u}`),children:t(Mt,{label:o(`Notify {name} ({kind}) when:
在以下情况通知 {name}（{kind}）：`,{name:c,kind:p}),children:Object.entries(a).map(([h,f])=>t(De,{label:f,checked:zo(e.receivers?.[u]??{},d,h),onChange:b=>n({receivers:ea(e.receivers,c,d,h,b)})},h))})},c)})};return t(R,{title:o(`Alerts
告警`),actions:t(I,{action:Fn(e.namespace)}),children:t(z,{of:s,children:i})})}function lc(e=""){if(/^\w+$/.test(e))return o(`Scripts read it as {variable}.
脚本中通过 {variable} 读取。`,{variable:`$ROTA_PARAM_${e.toUpperCase()}`})}function ra({spec:e,change:n,problemsOf:r}){let{params:s=[]}=e,a=()=>n({params:[...s,{name:Hn("param",s),default:""}]}),i={"":o(`Text
文本`),number:o(`Number
数字`),bool:o(`True or false
布尔值`)};return t(R,{title:o(`Parameters
参数`),actions:t("button",{onClick:a,children:o(`Add a parameter
添加参数`)}),children:[s.length===0&&t(B,{children:o(`A parameter is a value that you can set when you start the job.
参数是启动作业时可以设置的值。`)}),s.map((l,m)=>{let c=d=>n({params:Me(s,m,d)}),p=Ys(e,l.name)&&s.filter(({name:d})=>d===l.name).length===1;return t(Ne,{title:`${o(`Parameter
参数`)} ${m+1}`,problems:r(`param ${m}`),onRemove:p?void 0:()=>n({params:Be(s,m)},!0),children:[t(U,{label:o(`Parameter name
参数名称`),name:"param",value:l.name,readOnly:p,hint:p?o(`A schedule or overlap_by uses it, so it can only be renamed as HCL.
计划或 overlap_by 使用了此参数，只能在 HCL 中重命名。`):lc(l.name),onChange:d=>c({name:d})}),t(je,{label:o(`Type
类型`),name:"type",value:l.type==="string"?"":l.type??"",options:i,onChange:d=>c({type:d})}),!l.required&&t(U,{label:o(`Default value
默认值`),name:"default",value:l.default,onChange:d=>c({default:d})}),t(U,{label:o(`Description
描述`),name:"param-description",wide:!0,value:l.description,onChange:d=>c({description:d})}),t(De,{label:o(`Required
必填`),checked:l.required,onChange:d=>c({required:d,default:d?void 0:""})})]},m)})]})}var Zt="label.",sa=({id:e,of:n})=>t("datalist",{id:e,children:[...new Set(n)].sort().map(r=>t("option",{value:r},r))});function cc({rule:e,change:n}){let r=dn(),s=x("/v1/nodes?per_page=1000").data?.items??[],a=Xs(e),[i,l]=k(a?.join(", ")),{attribute:m=""}=e,c=m.startsWith(Zt)?m.slice(Zt.length):void 0;if(!a||c===void 0&&m!=="name")return t("p",{class:"wide",children:[t("code",{children:`${m} ${e.operator??"="} ${JSON.stringify(e.values??e.value??"")}`})," ",t("span",{class:"muted",children:o(`This rule can only be edited as HCL.
此规则只能以 HCL 编辑。`)})]});let p=d=>{l(d),n(Bo(d))};return t(g,{children:[t(je,{label:o(`Choose nodes by
节点选择方式`),name:"node-attribute",value:c===void 0?"name":Zt,options:{name:o(`Name
名称`),[Zt]:o(`Label
标签`)},onChange:d=>n({attribute:d})}),c!==void 0&&t(U,{label:o(`Label key
标签的键`),name:"node-label",list:`${r}-keys`,value:c,error:c?void 0:o(`Required
必填`),onChange:d=>n({attribute:Zt+d.trim()})}),t(U,{label:c===void 0?o(`Node names
节点名称`):o(`Label values
标签的值`),name:"node-values",list:`${r}-values`,value:i,hint:o(`One or more, separated by commas.
可填写多个，用逗号分隔。`),error:a.length>0?void 0:o(`Required
必填`),onChange:p}),t(sa,{id:`${r}-keys`,of:s.flatMap(({labels:d})=>Object.keys(d??{}))}),t(sa,{id:`${r}-values`,of:s.flatMap(({name:d,labels:u})=>c===void 0?d:u?.[c]??[])})]})}function aa({spec:{constraints:e=[],workspace:n},change:r,problemsOf:s}){let a=()=>r({constraints:[...e,{attribute:"name",...Bo("")}]});return t(R,{title:o(`Nodes and workspace
节点与工作区`),actions:t("button",{onClick:a,children:o(`Add a node rule
添加节点规则`)}),children:[t("p",{class:"item muted",children:t("span",{class:"wide",children:e.length>0?o(`Each task runs on a node that meets all these rules.
每个任务都在满足以下全部规则的节点上运行。`):o(`Add a rule to choose nodes by name or label.
添加规则即可按名称或标签选择节点。`)})}),e.map((i,l)=>t(Ne,{title:`${o(`Node rule
节点规则`)} ${l+1}`,problems:s(`constraint ${l}`),onRemove:()=>r({constraints:Be(e,l)}),children:t(cc,{rule:i,change:m=>r({constraints:Me(e,l,m)})},e.length)},l)),t(Ne,{title:o(`Workspace
工作区`),children:t("div",{class:"field wide",children:[t(De,{label:o(`Share a workspace between the tasks
任务之间共享工作区`),checked:n,onChange:i=>r({workspace:i})}),t("small",{children:o(`Each run gets an empty working directory on one node. Its tasks must run as the same user.
每次运行会在一个节点上获得一个空的工作目录，各任务必须以同一用户运行。`)})]})})]})}var mc=100;function ia(e){let n=JSON.stringify(e),[r,s]=k({of:"",text:""});re(()=>{let c=!1,p=()=>{Eo(JSON.parse(n)).then(u=>c||s({of:n,text:u}),u=>{c||(s(h=>({...h,of:n,error:Q(u)})),xn(Q(u))&&(d=setTimeout(p,Lt)))})},d=setTimeout(p,mc);return()=>{c=!0,clearTimeout(d)}},[n]);let{plan:a,error:i,request:l,answered:m}=In({name:No,text:r.text,variables:""},"");return r.error?{text:r.text,error:r.error,current:r.of===n}:{text:r.text,plan:a,error:i,current:r.of===n&&m===l}}function la({spec:{namespace:e=""},reviewed:{text:n,plan:r,error:s,current:a},base:i,blocked:l,onSaved:m,onDiscard:c}){let[p,d]=k({}),u=r?.jobs[0],h=i===0&&u!==void 0&&u.action!=="create",f=l||(h?o(`A job with this name already exists. Choose another name.
已存在同名作业，请换一个名称。`):""),b=async()=>{!r||!u||(d({busy:!0}),await zn(r,[{job:u.job,version:i}]),gn(),m())},y=t(kn,{class:"primary save",off:!a||!r||!Gt(r)||f!==""||p.busy,denied:ze({to:"apply",namespace:e}),onClick:()=>{b().catch(_=>d({error:Q(_).message}))},children:o(`Save
保存`)});return t("div",{class:"stack review",children:[t(R,{title:o(`Planned changes
保存后的效果`),actions:y,children:t("div",{class:"plan",tabIndex:0,role:"group","aria-label":o(`Planned changes
保存后的效果`),"aria-busy":!a,children:[p.error&&t(v,{tone:"bad",children:p.error}),f&&t(B,{children:f}),!f&&s&&(s.diagnostics.length>0?t(qo,{of:s.diagnostics}):t(v,{tone:"bad",children:s.message})),!f&&r&&t(Bn,{plan:r})]})}),t(R,{title:o(`Job file
作业文件`),actions:c&&t("button",{onClick:c,children:o(`Discard changes
放弃修改`)}),children:t("pre",{tabIndex:0,role:"group","aria-label":o(`Job file
作业文件`),children:n})})]})}var Gn=["MON","TUE","WED","THU","FRI","SAT","SUN"],dc=/^([0-5]?\d) ([01]?\d|2[0-3]) (\*|[12]?\d|3[01]) \* (\*|(?:(?:MON|TUE|WED|THU|FRI|SAT|SUN),?)+)$/;function ca({cron:e="",every:n,at:r}){let[s,a="0",i="9",l="*",m="*"]=dc.exec(e)??[],c={time:`${i.padStart(2,"0")}:${a.padStart(2,"0")}`,days:m==="*"?Gn.slice(0,5):m.split(","),day:l==="*"?"1":l};return n||r?{...c,repeat:n?"interval":"at"}:!s||l!=="*"&&m!=="*"?{...c,repeat:"cron"}:{...c,repeat:m!=="*"?"weekly":l!=="*"?"monthly":"daily"}}function ma(e,{time:n,days:r,day:s}){let[a=0,i=0]=n.split(":").map(Number),l=e==="monthly"?s:"*",m=e==="weekly"?Gn.filter(c=>r.includes(c)).join():"*";return n&&l&&m?`${i} ${a} ${l} * ${m}`:""}var pc=["UTC",...Intl.supportedValuesOf("timeZone")],Vo=()=>({cron:"0 9 * * *",timezone:""}),Ho=Intl.DateTimeFormat().resolvedOptions().timeZone;function pa({timezone:e,namespace:n=""}){let{data:r,error:s}=x(P("/v1/defaults",{per_page:1e3})),a=r?.items.find(i=>i.namespace===(n||"default"));return{zone:e??a?.timezone,unknown:r?"":s?.message??o(`Loading…
加载中…`)}}var da=e=>[e.only_on,e.blackout,e.jitter,e.not_before,e.not_after,e.day_match].some(Boolean);function uc({spec:e,schedule:n,zone:r}){let{cron:s}=n,a={expr:s,tz:r,n:3,lang:fe.value,job:e.name,namespace:e.namespace},{data:i}=x(s?P("/v1/cron",a):null);return t("p",{class:"wide upcoming",role:"status",children:[i&&t("strong",{children:`${i.words} (${i.timezone})`}),da(n)&&o(`A calendar or other settings of this schedule change its times. The plan lists them.
此计划的日历或其他设置会改变触发时间，实际时间见变更预览。`),!da(n)&&i?.times.map(({time:l})=>t("span",{class:"ticking",children:is(Date.parse(l),Rt(i.timezone))},l))]})}function fc({schedule:e,zone:n,change:r}){let[{repeat:s,...a},i]=k(()=>ca(e)),l=(c,p=s)=>{i({...a,...c,repeat:p});let d=p==="cron"?e.cron??"":ma(p,{...a,...c}),u={at:void 0,every:void 0,from:void 0,cron:void 0};r(p==="interval"?{...u,every:"1h",day_match:void 0}:{...u,cron:d})},m={daily:o(`Every day
每天`),weekly:o(`Every week
每周`),monthly:o(`Every month
每月`),interval:o(`At an interval
按固定间隔`),cron:o(`Cron expression
Cron 表达式`),...s==="at"&&{at:o(`At fixed times
在指定时间`)}};return t(g,{children:[t(je,{label:o(`Repeat
重复`),name:"repeat",value:s,options:m,onChange:c=>l({},c)}),s==="monthly"&&t(U,{label:o(`Day of the month
每月几号`),name:"day",type:"number",value:a.day,onChange:c=>l({day:c})}),["daily","weekly","monthly"].includes(s)&&t(U,{label:o(`Time of day
时间`),name:"time",type:"time",value:a.time,onChange:c=>l({time:c})}),s==="interval"&&t(kt,{label:o(`Interval
间隔`),name:"every",value:e.every,onChange:c=>r({every:c})}),s==="cron"&&t(U,{label:o(`Expression
表达式`),name:"cron",placeholder:"*/15 9-17 * * MON-FRI",value:e.cron,onChange:c=>r({cron:c})}),t(U,{label:o(`Time zone
时区`),name:"timezone",list:"zones",placeholder:n,value:e.timezone,onChange:c=>r({timezone:c})}),s==="weekly"&&t(Mt,{label:o(`Days of the week
星期`),children:Gn.map((c,p)=>t(De,{label:gt(`2024-01-0${p+1}`,{weekday:"short"}),checked:a.days.includes(c),onChange:d=>l({days:It(a.days,c,d)})},c))})]})}function ua({spec:e,change:n,problemsOf:r,inherited:s}){let a=({timezone:m})=>m?.length?m:s??(m===""?Ho:"UTC"),{schedules:i=[]}=e,l=t("button",{onClick:()=>n({schedules:[...i,Vo()]}),children:o(`Add a schedule
添加计划`)});return t(R,{title:o(`Schedule
计划`),actions:l,children:[i.length===0&&t(B,{children:o(`The job has no schedule.
此作业没有计划。`)}),i.map((m,c)=>t(Ne,{title:`${o(`Schedule
计划`)} ${c+1}`,problems:r(`schedule ${c}`),onRemove:()=>n({schedules:Be(i,c)},!0),children:[t(fc,{schedule:m,zone:a(m),change:p=>n({schedules:Me(i,c,p)})}),m.params&&t("div",{class:"wide",children:[o(`Parameters
参数`)," ",t(We,{of:m.params})]}),m.cron&&t(uc,{spec:e,schedule:m,zone:a(m)})]},c)),t("datalist",{id:"zones",children:pc.map(m=>t("option",{value:m},m))})]})}var Uo=()=>({round_robin:o(`Round robin
轮询`),failover:o(`Failover
故障转移`),least_busy:o(`Least busy
最空闲`),consistent_hash:o(`Consistent hash
一致性哈希`),broadcast:o(`Broadcast
分片广播`)});function fa({job:{namespace:e,spec:n}}){let r=n?.tasks.flatMap(s=>s.handler?{...s.handler,task:s.name,routing:Un(s)}:[]);return r?.length?t(J,{label:o(`Handler
处理器`),rows:r,columns:[{title:o(`Task
任务`),show:"minor",cell:({task:s})=>t(F,{text:s})},{title:o(`Handler
处理器`),cell:({name:s})=>t(F,{text:s})},{title:o(`App
应用`),cell:({app:s})=>t(Vn,{namespace:e,name:s})},{title:o(`Parameters
参数`),cell:({params:s})=>s?t("code",{title:s,children:s}):t(me,{})},{title:o(`Routing
路由策略`),width:150,cell:({routing:s})=>Uo()[s]??s}],keyOf:({task:s})=>s,empty:""}):null}var ha=/^[\p{L}\p{N}][\p{L}\p{M}\p{N}._-]*$/u;function hc([e,n],r){let s=/^\$\{secrets\.([^}]+)\}$/.exec(n)?.[1];return{name:e,value:s??n,secret:s!==void 0,key:r}}function ga({task:e,change:n}){let[r,s]=k(()=>Object.entries(e.env??{}).map(hc)),a=l=>{s(l);let m=l.filter(({name:c,value:p,secret:d})=>c&&(!d||ha.test(p)));n({env:Object.fromEntries(m.map(({name:c,value:p,secret:d})=>[c,d?`\${secrets.${p}}`:p]))})},i=()=>s([...r,{name:"",value:"",secret:!1,key:(r.at(-1)?.key??0)+1}]);return t(g,{children:[r.map(({name:l,value:m,secret:c,key:p},d)=>{let u=y=>a(Me(r,d,y)),h=c?U:Ze,f=l?r.slice(0,d).some(y=>y.name===l):m!=="",b=c&&l!==""&&!ha.test(m);return t("div",{class:"wide row",children:[t(U,{label:o(`Variable
变量`),name:"env",value:l,error:f?o(`Each variable needs its own name.
变量名称不能为空或重复。`):void 0,onChange:y=>u({name:y})}),t(h,{label:c?o(`Name of the secret
机密名称`):o(`Value
值`),name:"env-value",value:m,error:b?o(`Enter the name of a secret.
请输入机密的名称。`):void 0,onChange:y=>u({value:y})}),t(De,{label:o(`From a secret
取自机密`),checked:c,onChange:y=>u({secret:y})}),t("button",{class:"link",onClick:()=>a(Be(r,d)),children:o(`Remove
移除`)})]},p)}),t("p",{class:"wide",children:t("button",{class:"link",onClick:i,children:o(`Add an environment variable
添加环境变量`)})})]})}var ba=()=>Pt.value?.as?.[0],Go=e=>({name:e,driver:"shell",user:ba()}),Qn=({driver:e})=>Jt(e).process;function gc({task:{args:e=[]},change:n}){return t(g,{children:[e.map((r,s)=>t("div",{class:"wide row",children:[t(Ze,{label:o(`Argument {n}
命令行参数 {n}`,{n:s+1}),name:"arg",value:r,onChange:a=>n({args:e.with(s,a)})}),t("button",{class:"link",onClick:()=>n({args:Be(e,s)},!0),children:o(`Remove
移除`)})]},s)),t("p",{class:"wide",children:t("button",{class:"link",onClick:()=>n({args:[...e,""]}),children:o(`Add an argument
添加命令行参数`)})})]})}function bc({task:e,change:n}){let{handler:r,shards:s}=e,a=l=>n({handler:{...r,...l}}),i=Uo();return s&&!s.per_executor&&delete i.broadcast,t(g,{children:[t(U,{label:o(`App
应用`),name:"app",value:r?.app,onChange:l=>a({app:l})}),t(U,{label:o(`Handler
处理器`),name:"handler",value:r?.name,onChange:l=>a({name:l})}),t(je,{label:o(`Routing
路由策略`),name:"routing",value:Un(e),options:i,onChange:l=>n(Gs(e,l))}),t(Ze,{label:o(`Parameters
参数`),name:"params",rows:2,value:r?.params,onChange:l=>a({params:l})})]})}function yc({task:e,change:n}){let{http:r,container:s}=e,a={name:"command",value:e.command,onChange:i=>n({command:i})};if(r){let i=Object.fromEntries(["POST","PUT","PATCH","DELETE","GET"].map(l=>[l,l]));return t(g,{children:[t(je,{label:o(`Method
请求方法`),name:"method",value:r.method??"",options:{"":o(`Default
默认`),...i},onChange:l=>n({http:{...r,method:l}})}),t(Ze,{label:"URL",name:"url",wide:!0,value:r.url,onChange:l=>n({http:{...r,url:l}})}),t(Ze,{label:o(`Request body
请求体`),name:"body",rows:2,value:r.body,onChange:l=>n({http:{...r,body:l}})}),t(U,{label:o(`Expected response
预期响应`),name:"expected-body",wide:!0,rows:r.expected_body?.includes(`
`)?1:void 0,hint:o(`Optional. A regular expression that must match a part of the response's body.
可选。响应正文中必须有内容匹配此正则表达式。`),value:r.expected_body,onChange:l=>n({http:{...r,expected_body:l||void 0}})})]})}return e.handler?t(bc,{task:e,change:n}):Jt(e.driver).script?t(Ze,{...a,label:o(`Script
脚本`),rows:3}):Qn(e)?t(g,{children:[s&&t(Ze,{label:o(`Image
镜像`),name:"image",wide:!0,value:s.image,onChange:i=>n({container:{...s,image:i}})}),t(Ze,{...a,label:o(`Program
程序`),wide:!0}),t(gc,{task:e,change:n})]}):t("p",{class:"wide muted",children:o(`The settings of this type of task can only be edited as HCL.
此类任务的设置只能以 HCL 编辑。`)})}function wc({task:e,change:n}){let{retry:r}=e,s=a=>n({retry:a?{...r,attempts:Math.trunc(Number(a))}:void 0});return t(g,{children:[t(kt,{label:o(`Timeout
超时`),name:"timeout",value:e.timeout,onChange:a=>n({timeout:a})}),t(U,{label:o(`Attempts, including the first
尝试次数（含首次）`),name:"attempts",type:"number",value:r?.attempts?.toString(),onChange:s}),(r?.attempts??0)>1&&t(kt,{label:o(`Wait before the first retry
首次重试前等待`),name:"backoff",value:r?.backoff,onChange:a=>n({retry:{...r,backoff:a}})})]})}function vc({spec:e,change:n,at:r}){let[s,a]=k(e.tasks?.[r]?.name??""),i=d=>d!==""&&!e.tasks?.some((u,h)=>h!==r&&u.name===d),l=d=>{a(d),i(d)&&n(Mo(e,r,d))},[m]=k(Vs(e,s)),c=s===e.tasks?.[r]?.name?void 0:o(`Each task needs its own name.
任务名称不能为空或重复。`),p=m?o(`Its output is used, so it can only be renamed as HCL.
它的输出被引用，因此只能以 HCL 重命名。`):c;return t(U,{label:o(`Task name
任务名称`),name:"task",value:s,readOnly:m,hint:p,error:c,onChange:l})}function ya({spec:e,change:n,problemsOf:r}){let{tasks:s=[]}=e,a=()=>{let l=s.slice(-1).map(({name:m=""})=>m);n({tasks:[...s,{...Go(Hn("task",s)),depends_on:l}]})},i={shell:o(`Shell script
Shell 脚本`),exec:o(`Program
程序`),http:o(`HTTP request
HTTP 请求`),podman:o(`Container
容器`),"xxl-job":o(`XXL-JOB handler
XXL-JOB 处理器`)};return t(R,{title:o(`Tasks
任务`),actions:t("button",{onClick:a,children:o(`Add a task
添加任务`)}),children:s.map((l,m)=>{let c=(u,h)=>n({tasks:Me(s,m,u)},h),p=s.length>1?()=>n(Mo(e,m),!0):void 0,d=l.driver||"exec";return t(Ne,{title:`${o(`Task
任务`)} ${m+1}`,problems:r(`task ${m}`),onRemove:p,children:[t(vc,{spec:e,change:n,at:m}),t(je,{label:o(`Type
类型`),name:"driver",value:d,options:d in i?i:{},onChange:u=>c(Us(l,u,ba()))}),Qn(l)&&t(U,{label:o(`Run as user
运行用户`),name:"user",value:l.user,onChange:u=>c({user:u})}),t(Wo.Provider,{value:l.exprs??[],children:[t(yc,{task:l,change:c},d),Qn(l)&&t(ga,{task:l,change:c})]}),s.length>1&&t(Mt,{label:o(`Starts after
在这些任务之后启动`),children:s.map(({name:u=""},h)=>h!==m&&t(De,{label:u,checked:l.depends_on?.includes(u),onChange:f=>c({depends_on:It(l.depends_on,u,f)})},h))}),(Qn(l)||(l.http??l.handler))&&t(wc,{task:l,change:c})]},m)})})}var kc=50,xc=({tasks:e=[]})=>e.length<=kc&&e.every(({shards:n})=>n?.range?.every(Number.isSafeInteger)??!0);function Tc({spec:e,change:n,problemsOf:r,isNew:s}){let a={"":o(`Default: skip a scheduled run
默认：跳过计划的运行`),forbid:o(`Skip the new run
跳过新的运行`),queue:o(`Start the new run afterwards
等它结束后再运行`),replace:o(`Stop the earlier run
停止上次运行`),allow:o(`Run both
同时运行`)},i={rows:e.description?.includes(`
`)?1:void 0,value:e.description};return t(R,{title:o(`Job
作业`),children:t(Ne,{title:o(`Job
作业`),problems:r("job"),children:[t(U,{label:o(`Name
名称`),name:"name",readOnly:!s,value:e.name,onChange:l=>n({name:l})}),t(U,{label:o(`Namespace
命名空间`),name:"namespace",readOnly:!s,value:e.namespace,onChange:l=>n({namespace:l})}),t(U,{...i,label:o(`Description
描述`),name:"description",wide:!0,onChange:l=>n({description:l})}),t(je,{label:o(`If a run is still active
上次运行尚未结束时`),name:"overlap",value:e.overlap??"",options:a,onChange:l=>n({overlap:l})}),t(kt,{label:o(`Timeout of a whole run
整次运行的超时`),name:"run-timeout",value:e.timeout,onChange:l=>n({timeout:l})})]})})}function Cc({job:e,original:n,reload:r}){let s=`form ${e}`,[a,i]=k(()=>pn("sessionStorage",s)),[l,m]=k(0);ve(()=>_t("sessionStorage",s,a),[s,a]);let{spec:c,base:p}=a??n,{zone:d,unknown:u}=pa(c),h=ia(Hs(Ks(c,n.spec),d,Ho)),f=Wn(e),[b]=f,y=b!==void 0&&(b.version>p||!!b.deleted_at),_=!c.name||(c.tasks?.some(Qs)??!0),O=h.current&&!_?h.error?.diagnostics??[]:[],W={spec:c,change:(Xe,ce)=>{if(ce&&Kt.value>0){qe(o(`Correct the marked fields.
请更正标出的字段。`));return}i((Ct=n)=>({...Ct,spec:{...Ct.spec,...Xe}})),ce&&m(l+1)},problemsOf:Xe=>O.filter(({line:ce})=>ce>0&&ta(h.text,ce)===Xe)},ie=()=>{_t("sessionStorage",s,void 0),r()},Pe=()=>{_t("sessionStorage",s,void 0),qe(o(`Saved.
已保存。`)),X(Re(T(h.plan?.jobs[0]?.job??{namespace:"",name:""})))},le=y?o(`The job was changed or deleted after you opened it, so this form cannot be saved.
打开表单后，此作业已被修改或删除，因此无法保存。`):"",Ie=Kt.value>0?o(`Correct the marked fields.
请更正标出的字段。`):"";return t(g,{children:[t(qn,{versions:f,form:!0}),y&&t(v,{tone:"bad",children:[le," ",t("button",{class:"link",onClick:ie,children:o(`Discard my changes and reload
放弃我的更改并重新加载`)})]}),t("div",{class:"columns uneven job-form",children:[t("div",{class:"stack",children:[t(Tc,{...W,isNew:p===0}),t(ua,{...W,inherited:d}),t(ya,{...W}),t(aa,{...W}),t(ra,{...W}),t(oa,{...W})]},l),t(la,{spec:c,reviewed:h,base:p,blocked:le||Ie||u||(_?o(`Enter a name for the job, and the work of each task.
请填写作业名称和每个任务要执行的内容。`):""),onSaved:Pe,onDiscard:a&&ie})]})]})}function _c({job:e,reload:n}){let[r,s]=k({});return re(()=>{if(!e){s({data:{base:0,spec:{namespace:yn(),schedules:[Vo()],tasks:[Go("main")]}}});return}$o(e).then(({spec:a={},version:i})=>s({data:{spec:a,base:i}}),a=>s({error:Q(a)}))},[e]),t(z,{of:r,children:a=>xc(a.spec)?t(Cc,{job:e,original:a,reload:n}):t(v,{tone:"info",children:o(`This job is too large for the form. Edit it as HCL.
此作业太大，无法使用表单。请以 HCL 编辑。`)})})}function Sc(){let e=w("job"),[n,r]=k(0),s=t("a",{class:"button",href:P("/ui/apply",{job:e}),children:o(`Edit as HCL
以 HCL 编辑`)});return t(D,{title:e?o(`Edit {job}
编辑 {job}`,{job:Z(e)}):o(`New job
新建作业`),actions:s,children:vt.value?t(_c,{job:e,reload:()=>r(n+1)},[vt.value,e,n].join()):t(ke,{})})}var Pc=250;function Bt({dryRun:e}){let n=ne(null),[r,s]=k(),[a,i]=k(!0);return re(()=>{let l=n.current?.closest("form");if(!l)return;let[m,c]=[0,0],p=async()=>{let u=c,h=l.checkValidity()?await e(new FormData(l)).catch(f=>t(v,{tone:"warn",children:Q(f).message})):o(`Fill in the required fields to see a preview.
填写必填项后显示预览。`);u===c&&(s(h),i(!1))},d=()=>{c++,i(!0),clearTimeout(m),m=setTimeout(()=>{p()},Pc)};return p(),l.addEventListener("input",d),()=>{clearTimeout(m),l.removeEventListener("input",d)}},[e]),t("div",{class:"preview",ref:n,"aria-live":"polite","aria-busy":a,children:[t("h3",{children:o(`Preview
预览`)}),r]})}var Qo=["missed","overlap","paused","blackout","calendar","shadow","superseded","restored"],Kn=10;function Rc({job:e}){let n=T(e),r=Object.values(e.excluded??{}).reduce((s,a)=>s+a,0);return t("p",{children:[Z(n),": ",t(C,{at:e.first,job:n})," – ",t(C,{at:e.last,job:n})," ",r>0&&o(`Times that the schedule excludes: {n}.
被计划排除的时间：{n} 个。`,{n:r})," ",$t(e.note??"",n)]})}function Ko(e){let n=s=>e.reduce((a,i)=>a+i[s],0),r=e.flatMap(s=>s.jobs);return t(g,{children:[t("p",{children:[t("strong",{children:o(`{n} run will be queued.|{n} runs will be queued.
将有 {n} 次运行加入队列。`,{n:n("queued")})})," ",n("left_out")>0&&o(`Times left out because they may have run already: {n}.
因可能已运行而略过的时间：{n} 个。`,{n:n("left_out")})]}),r.slice(0,Kn).map((s,a)=>t(Rc,{job:s},a)),r.length>Kn&&o(`and {n} more
另有 {n} 项`,{n:r.length-Kn})]})}function Zo({queued:e,jobs:n}){if(e===0)throw new de(n[0]?.note??o(`Nothing was queued: no time in this period needs a run.
未加入队列：此时间范围内没有需要运行的时间。`))}var va=({zone:e})=>t(g,{children:[t("div",{class:"columns",children:[t(_o,{name:"from",label:o(`From
从`),zone:e,required:!0}),t(_o,{name:"to",label:o(`Until
至`),zone:e,hint:o(`Not included. The default is now.
不含此时间。默认为现在。`)})]}),t(M,{name:"parallel",type:"number",min:1,placeholder:"1",label:o(`Concurrent runs
并发运行数`),hint:o(`More than 1 requires the overlap policy allow.
大于 1 时，重叠策略须为 allow。`)})]}),ka=(e,n)=>({from:So(e,"from",n),to:So(e,"to",n),parallel:K(e,"parallel")});function xa(e){let n=T(e),r=V(n),s=e.spec?.params??[],a=(l,m)=>{let c=K(l,"times"),p={...ka(l,r),again:c==="again",failed:c==="failed",dry_run:m};return j("POST",H(n,"/backfill",p),{params:ns(l,s)})},i=l=>a(l,!1).then(Zo);return{verb:o(`Backfill
回填`),icon:"play",body:t(g,{children:[t("p",{children:o(`Runs the current version once for each scheduled time in a past period, oldest first.
按当前版本，从早到晚为过去一段时间内的每个计划时间运行一次。`)}),t(va,{zone:r}),t(oe,{name:"times",label:o(`Times to run
要运行的时间`),options:[["",o(`Times that have had no run
尚未运行的时间`)],["failed",o(`Times whose latest run failed
最近一次运行失败的时间`)],["again",o(`All times, even if they have run
所有时间，包括已运行的`)]]}),t(ts,{params:s}),t(Bt,{dryRun:async l=>Ko([await a(l,!0)])})]}),targets:e.schedules.length>0?[{name:Z(n),requires:Cn(n),perform:i}]:[]}}var Ta=e=>({verb:o(`Cancel queued runs
取消排队的运行`),icon:"cross",dangerous:!0,body:t("p",{children:o(`All queued times of this job are removed from the queue. Runs that have started continue.
此作业所有排队中的时间将移出队列。已启动的运行不受影响。`)}),targets:[{name:Z(e),requires:Cn(e),perform:()=>j("DELETE",H(e,"/backfill"))}]});function Zn(e,n,r){let s=e.namespace==="*",a=(i,l)=>{let m=lt(i,"namespace")??e.namespace,c={...e,...ka(i,r),namespace:m,reason:K(i,"reason"),dry_run:l};return j("POST",P("/v1/heal",c))};return{verb:o(`Run skipped times
补跑已跳过的计划`),icon:"play",body:t(g,{children:[t("p",{children:o(`Runs the current version once for each time that was skipped, oldest first.
按当前版本，从早到晚为每个被跳过的时间运行一次。`)}),s&&t(M,{name:"namespace",label:o(`Namespace
命名空间`),defaultValue:bn("*"),hint:o(`* means all namespaces.
* 表示所有命名空间。`)}),t(va,{zone:r}),t(oe,{name:"reason",label:o(`Reason
原因`),options:[["",o(`Any reason except calendar, shadow and restored
除日历排除、影子模式和从备份恢复外的所有原因`)],...Qo.map(i=>[i,_n(i)])]}),t(Bt,{dryRun:async i=>Ko([await a(i,!0)])})]}),targets:[{name:n,requires:{to:"operate",namespace:s?void 0:e.namespace},perform:i=>a(i,!1).then(Zo)}]}}function wa({namespace:e,job:n,reason:r,scheduled_at:s,until:a},i){let l=it(A(a??s)+1);return j("POST",P("/v1/heal",{namespace:e,job:n,reason:r,from:s,to:l,dry_run:i}))}function Xn(e){let n=e.filter(s=>!s.archived&&s.outcome==="skipped"&&(s.healed??0)<(s.count??1)),r=n.reduce((s,a)=>s+(a.count??1)-(a.healed??0),0);return{verb:o(`Run skipped times
补跑已跳过的计划`),icon:"play",body:t(g,{children:[t("p",{children:o(`Runs the current version once for each time that was skipped, oldest first.
按当前版本，从早到晚为每个被跳过的时间运行一次。`)}),n.some(s=>s.reason==="restored")&&t("p",{children:t("strong",{children:o(`Times that a restore skipped may have run. Check that before you run them.
从备份恢复时跳过的时间可能已运行，请先确认再补跑。`)})}),n.length>Kn?t("p",{children:o(`Up to {n} runs will be queued.
最多 {n} 次运行将加入队列。`,{n:r})}):t(Bt,{dryRun:async()=>Ko(await Promise.all(n.map(s=>wa(s,!0))))})]}),targets:n.map(s=>({name:`${Z(T(s))} ${yt(A(s.scheduled_at),V(T(s)))}`,requires:Cn(T(s)),perform:()=>wa(s,!1).then(Zo)}))}}function Ca({id:e,job:n}){let{namespace:r,name:s}=et(e),a=`/v1/jobs/${encodeURIComponent(s)}/backfill`,i=ae(a,{namespace:r},{on:["run","audit"],every:5e3}),l=i.rows?.some(c=>c.queued)||i.data?.next_page_token,m=n&&t(g,{children:[t(I,{action:xa(n)}),n.schedules.length>0&&t(I,{action:Zn({namespace:r,job:s},Z(e),V(e))}),l&&t(I,{action:Ta(e)})]});return t(R,{title:o(`Runs for past times
为过去的时间运行`),actions:m,children:t(Se,{label:o(`Backfills
回填`),list:i,columns:[{title:o(`Due
计划时间`),width:te,cell:c=>t(C,{at:c.time,job:e})},{title:o(`State
状态`),width:124,cell:c=>t(S,{state:c.queued?"queued":c.result??"started"})},{title:o(`Run
运行`),width:134,cell:c=>t(ee,{id:c.run_id})},{title:o(`Trigger
触发方式`),width:100,show:"minor",cell:c=>L(c.trigger)},{title:o(`Details
详情`),cell:c=>t(F,{text:c.blocked??Ce(c.by),job:e})}],keyOf:c=>c.time??"",empty:o(`No runs have been requested for past times.
尚未请求为过去的时间运行。`)})})}var Ra=Ui(Sa(),1);var Ac=/[\x00-\x08\x0a-\x1f]/g,Pa=e=>e.replace(Ac,n=>String.fromCharCode(9216+n.charCodeAt(0))),Nc=e=>/^ansi-(?:bright-)?(red|green|yellow|blue|magenta|cyan)$/.exec(e??"")?.[1];function pt({text:e}){return e.includes("\x1B[")?t(g,{children:Ra.default.ansiToJson(e,{use_classes:!0,remove_empty:!0}).map(({content:n,fg:r,decorations:s},a)=>t("span",{"data-colour":Nc(r),class:s.includes("bold")?"bold":void 0,children:Pa(n)},a))}):t(g,{children:Pa(e)})}var $c=e=>e.split(ls).map((n,r)=>r%2?t(ee,{id:n},r):n),Ec=/(?<=: |：)(rota .*?)(?=\. [A-Z]|。|\.?$)/s;function La({text:e,job:n}){return t(g,{children:e.split(Ec).map((r,s)=>s%2?t("code",{children:r},s):$c($t(r,n)))})}function zt({why:e,job:n}){return t("div",{class:"explanation",children:e.lines.map((r,s)=>{let{label:a="",cause:i}=e.untranslated?.find(m=>m.line===s)??{},l=i?`${a}：${Ln(i)}`:r;return t("p",{children:[e.output_lines?.includes(s)?t(pt,{text:l}):t(La,{text:l,job:n}),i&&!l.includes(i.text)&&t("small",{class:"muted",lang:"en",children:t(La,{text:i.text,job:n})})]},s)})})}q(["Due","计划时间"]);function Aa({started_at:e,ended_at:n,retry_wait:r=""}){return e?Math.min(A(e)+(Ee(r)||0),A(n)||1/0):0}function Na(e,n){return e.started_at?Math.max((A(e.ended_at)||n)-Aa(e),0):0}function $a({run:e}){return t(Ue,{from:e&&Aa(e),to:e?.ended_at})}var Oc=({trigger:e})=>e==="delayed"||e==="repeat";function Ea(e){return e.for??e.scheduled_at??(Oc(e)?e.not_before:null)??e.created_at}var Yn=(e,n)=>`${e}@${n??""}`;function Fc({fire:e}){let n=T(e),r={from:e.scheduled_at,to:it(A(e.until)+1),version:e.version,schedule:e.schedule,n:1e3},s=x(H(n,"/times",r));return t(z,{of:s,children:({times:a,count:i})=>t(g,{children:[t(J,{label:o(`Due times
计划时间`),columns:[{title:o(`Due times
计划时间`),cell:l=>t(C,{at:l,job:n})}],rows:a,keyOf:String,empty:o(`Nothing matches.
没有匹配项。`)}),i>a.length&&t("p",{class:"muted",children:o(`and {n} more
另有 {n} 项`,{n:i-a.length})})]})})}function jc({job:e,at:n}){let r={on:["fire","run"],job:e},s=x(H(e,"/why",{at:n,lang:fe.value}),r),i=x(H(e,"/fires",{from:n,to:it(A(n)+1),per_page:10}),r).data?.items.find(l=>A(l.scheduled_at)===A(n));return t(g,{children:[t(se,{rows:[[o(`Job
作业`),t(Te,{id:e})],[o(`Due
计划时间`),t(C,{at:n,job:e})],[o(`Until
至`),i?.until&&t(C,{at:i.until,job:e})],[o(`Run
运行`),i?.run_id&&t(ee,{id:i.run_id})],[o(`Healed by
补跑`),i?.healed_by&&t(ee,{id:i.healed_by})]]}),t(z,{of:s,children:l=>t(zt,{why:l,job:e})}),i?.until&&t(Fc,{fire:i}),t("div",{class:"actions",children:i&&t(I,{primary:!0,action:Xn([i])})})]})}function eo(){let[e,n]=w("open").split("@");return!e||!n||!/^\d{4}-/.test(n)||!ut(n,0)?null:t(wn,{title:o(`A due time of {job}
{job} 的一次计划`,{job:Z(e)}),wide:!0,onClose:()=>X(E({open:null})),children:t(jc,{job:e,at:n},w("open"))})}var Oa=26,Dc=4,Ic=["25","50","200"],to=e=>`${e.due??""} ${e.run_id??""}`,tr=(e,n,r)=>n.run_id&&n.cells?St(n.run_id,{task:r}):E({open:Yn(e,n.due)}),Xt=e=>A(e.for??e.due),Wt=e=>e.ended_at??e.state==="running"?Na(e,ye()):0,Yo=(e,n)=>Ee(e.durations?.[n]??"")||0;function Jc(e){let n=e.flatMap(r=>r.state==="succeeded"?Wt(r):[]).sort((r,s)=>r-s);return n[n.length>>1]??0}function er(e,n){let{state:r,reason:s,cause:a,count:i}=n;return[...[yt(Xt(n),V(e)),L(r||"undecided"),s&&_n(s),i>1&&`×${i}`],Wt(n)>0&&G(Wt(n)),a&&cs(a,e)].filter(Boolean).join(" · ")}function Mc(e,n,r){if(n.state==="skipped")return er(e,n);let s=Yo(n,r);return[yt(Xt(n),V(e)),L(n.cells?.[r]??""),s>0&&G(s)].filter(Boolean).join(" · ")}function ja({state:e,to:n,label:r,stop:s,share:a=0}){let{tone:i,icon:l}=Oe(e);return t("a",{class:`cell ${i}`,href:n,title:r,"aria-label":r,tabIndex:s?0:-1,"data-state":e,children:[t(he,{name:l}),a>0&&t("span",{class:"took",style:{width:`${a*100}%`}})]})}function Bc({id:e,columns:n,task:r,row:s}){let a=Math.max(1,...n.map(l=>Yo(l,s))),i=l=>{let m=l.state==="skipped"?Po(l.state,l.reason):l.cells?.[s],c=`${r}: ${Mc(e,l,s)}`;return m&&t(ja,{state:m,to:tr(e,l,r),label:c,share:Yo(l,s)/a})};return t("tr",{children:[t("th",{scope:"row",title:r,children:r}),n.map(l=>t("td",{children:i(l)},to(l)))]})}function zc({id:e,grid:{tasks:n,columns:r}}){let s=r.toReversed(),a=ne(null);ve(()=>a.current?.scrollBy(a.current.scrollWidth,0),[s.length]);let{first:i,last:l}=An(a,n.length,Oa),m=Math.max(1,...s.map(Wt)),c=V(e),p=b=>b>0&&t("tr",{"aria-hidden":!0,style:{height:`${b*Oa}px`}}),d=s.map(Xt),u=(Math.max(...d)-Math.min(...d))/s.length,[h,f]=u>5*36e5?[5,10]:u>15e3?[11,16]:[11,19];return t("div",{class:"grid",ref:a,tabIndex:0,role:"group","aria-label":o(`History
历史`),children:t("table",{children:[t("thead",{children:[t("tr",{class:"durations",children:[t("th",{scope:"row",children:m>1?G(m):o(`Duration
耗时`)}),s.map(b=>t("td",{title:er(e,b),children:t("span",{class:Oe(b.state).tone,style:{height:`${Wt(b)/m*100}%`}})},to(b)))]}),t("tr",{class:"dues",children:[t("th",{scope:"row",children:o(`Due
计划时间`)}),s.map((b,y)=>t("td",{children:y%Dc===0&&t("span",{children:we(Xt(b),c).slice(h,f)})},y))]}),t("tr",{class:"outcomes",children:[t("th",{scope:"row",children:o(`Outcome
结果`)}),s.map((b,y)=>t("th",{scope:"col",children:t(ja,{state:Po(b.state,b.reason),to:tr(e,b),label:er(e,b),stop:y===s.length-1})},to(b)))]})]}),t("tbody",{children:[p(i),n.slice(i,l).map((b,y)=>t(Bc,{id:e,columns:s,task:b,row:i+y},b)),p(n.length-l)]})]})})}var Fa={factor:1.5,by:1e3};function Wc(e,n){let r=s=>{let a=Wt(s);return a?t("span",{class:"spaced",children:[t($a,{run:s}),n>0&&a>n*Fa.factor&&a>n+Fa.by&&t("small",{class:"warn-text",children:o(`{n}× usual
平时的 {n} 倍`,{n:Math.round(a/n*10)/10})})]}):t(me,{})};return[{title:o(`Due
计划时间`),width:te,cell:s=>t("a",{href:tr(e,s),children:t(C,{at:Xt(s),job:e})})},{title:o(`Outcome
结果`),width:200,cell:s=>t("span",{class:"spaced",children:[t(Sn,{state:s.state,reason:s.reason}),s.count>1&&`×${$(s.count)}`]})},{title:o(`Duration
耗时`),width:170,cell:r},{title:o(`Cause
原因`),cell:s=>t(Et,{of:s.state==="failed"||s.state==="cancelled"?{failure:s.cause}:s,job:e})}]}function Da({id:e}){let n=Math.min($e("runs")||50,1e3),r={on:["run","fire","job"],job:e},s=x(H(e,"/grid",{runs:n}),r),a=x(H(e,"/why",{lang:fe.value}),{...r,every:5e3}).data,i=Jc(s.data?.columns??[]),l=t(g,{children:[i>0&&t("span",{class:"muted",children:o(`Usually takes {duration}
通常耗时 {duration}`,{duration:G(i)})}),t(_e,{label:o(`Due times
计划时间`),value:String(n),options:Ic.map(m=>[m,m]),onChange:m=>X(E({runs:m}))})]});return t(g,{children:[t(pe,{of:s.data}),t(R,{title:o(`Recent due times
最近的计划时间`),actions:l,children:t(z,{of:s,children:m=>m.columns.length===0?t(B,{children:m.incomplete?o(`No runs of this job are stored.
没有保存该作业的任何运行。`):o(`The job has not been due and has not run yet.
尚未到期，也未运行过。`)}):t(zc,{id:e,grid:m})})}),!!s.data?.columns.length&&t(J,{label:o(`Due times
计划时间`),columns:Wc(e,i),rows:s.data.columns,keyOf:to,empty:""}),a&&t(R,{title:o(`Current status
当前情况`),children:t(zt,{why:a,job:e})}),t(eo,{})]})}var Yt={width:176,height:44},no={x:56,y:14},oo=16,qc=2e4;function nr(e){let n=new Map(e.map(({name:r},s)=>[r,s]));return e.map(({depends_on:r=[]})=>[...new Set(r)].flatMap(s=>n.get(s)??[]))}function or(e){let n=e.map(()=>0),r=e.map(i=>i.length),s=e.map(()=>[]);e.forEach((i,l)=>i.forEach(m=>s[m]?.push(l)));let a=r.flatMap((i,l)=>i===0?[l]:[]);for(let i of a)for(let l of s[i]??[])n[l]=Math.max(n[l]??0,(n[i]??0)+1),(r[l]=(r[l]??0)-1)===0&&a.push(l);return n}function Vc(e){for(let r of e)r.y=r.sources.reduce((s,a)=>s+a.y,0)/(r.sources.length||1);e.sort((r,s)=>r.y-s.y);let n=[];e.forEach((r,s)=>{let a={first:s,count:1,top:r.y-r.height/2,height:r.height};for(let i;(i=n.at(-1))&&i.top+i.height>a.top;n.pop()){let l=i.count+a.count,m=(i.top*i.count+(a.top-i.height)*a.count)/l;a={first:i.first,count:l,top:m,height:i.height+a.height}}n.push(a)});for(let r of n){let s=r.top;for(let a of e.slice(r.first,r.first+r.count))a.y=s+a.height/2,s+=a.height}}function rr(e,n=[]){let r=nr(e),s=or(r),a=[],i=[];s.forEach((b,y)=>i[b]=Math.max(i[b]??Yt.width,n[y]??0));let l=[oo];for(let b of i)l.push((l.at(-1)??0)+b+no.x);let m=(b,y,_)=>{let O={x:l[b]??0,y:0,width:i[b]??0,height:y,sources:_};return(a[b]??=[]).push(O),O},c=s.map(b=>m(b,Yt.height+no.y,[])),p=0,d=r.flatMap((b,y)=>b.map(_=>{let[O=0,W=0]=[s[_],s[y]],ie=[],Pe=c.slice(_,_+1);if(p+W-O<=qc)for(let le=O+1;le<W;le++,p++)ie.push(...Pe=[m(le,no.y,Pe)]);return c[y]?.sources.push(...Pe),{from:_,to:y,through:ie}}));a.forEach(Vc);let u=a.flat(),h=u.reduce((b,y)=>Math.min(b,y.y-y.height/2),0)-oo;for(let b of u)b.y-=h;let f=u.reduce((b,y)=>Math.max(b,y.y+y.height/2),0)+oo;return{places:c,edges:d,width:(l.at(-1)??0)-no.x+oo,height:f}}var Ja=300,Ia=100,sr=e=>e.replace(/\d+/g,"*");function Ma(e){let n=nr(e),r=or(n),s=Math.ceil((r.reduce((m,c)=>Math.max(m,c),0)+1)/Ia),a=e.map(({name:m},c)=>`${r[c]??0} ${sr(m)}`),i=new Set(a).size<=Ia?a:r.map(m=>String(Math.floor(m/s))),l=new Map;return i.forEach((m,c)=>{let p=l.get(m)??{members:[],stems:new Set,before:new Set};l.set(m,p),p.members.push(c),p.stems.add(sr(e[c]?.name??""));for(let d of n[c]??[])i[d]!==m&&p.before.add(i[d]??"")}),[...l].map(([m,{members:c,stems:p,before:d}])=>{let u=e[c[0]??0]?.name??"",h=c.length===1?u:p.size===1?sr(u):`${u}, …`;return{name:m,label:h,members:c,depends_on:[...d]}})}var ir=["failed","running","cancelled","upstream_failed","pending","waiting","succeeded","skipped"];function Hc(e){let n=ir.find(r=>e.some(s=>s.state===r));return n?{state:n,detail:`${$(e.filter(r=>r.state===n).length)} / ${$(e.length)}`}:{detail:o(`{n} task|{n} tasks
{n} 个任务`,{n:e.length})}}var Uc=48;function Gc(e){let n=document.createElement("canvas").getContext("2d");if(!n)return[];let{fontSize:r,fontFamily:s}=getComputedStyle(document.body);return n.font=`600 ${r} ${s}`,e.map(a=>Math.ceil(n.measureText(a).width)+Uc)}function Qc(e,n,r){let{x:s,y:a}={x:e.x+e.width,y:e.y},i=`M${s} ${a}`;for(let l of[...n,r]){let m=(s+l.x)/2;i+=`C${m} ${a} ${m} ${l.y} ${l.x} ${l.y}`,[s,a]=[l.x+l.width,l.y],i+=l===r?"m-6 -4l6 4l-6 4":`H${s}`}return i}var qt=400,ar=600;function Kc({layout:e,boxAt:n}){let r=ne(null),s=us(r),[a,i]=k(0),[l,m]=k(0);ve(()=>{let f=r.current;f?.scrollTo(0,(e.places[0]?.y??0)-f.clientHeight/2)},[e]);let c={x:a-qt,y:l-qt,width:s.width+3*qt,height:s.height+3*qt},p=(f,b)=>b.x+b.width>=c.x&&f.x<=c.x+c.width&&Math.max(f.y,b.y)>=c.y&&Math.min(f.y,b.y)<=c.y+c.height,[d,u]=[[],[]];for(let{from:f,to:b,through:y}of e.edges){let[_,O]=[e.places[f],e.places[b]];if(!_||!O||!p(_,O))continue;let W=p(_,_)&&p(O,O)?d:u;W.length<ar&&(W===d||W.length<ar/10||e.edges.length<ar)&&W.push(Qc(_,y,O))}let h=({currentTarget:f})=>{i(f.scrollLeft-f.scrollLeft%qt),m(f.scrollTop-f.scrollTop%qt)};return t("div",{class:"graph",ref:r,tabIndex:0,role:"group","aria-label":o(`Graph
依赖图`),onScroll:h,children:t("div",{style:{width:`${e.width}px`,height:`${e.height}px`},children:[t("svg",{"aria-hidden":!0,width:c.width,height:c.height,viewBox:`${c.x} ${c.y} ${c.width} ${c.height}`,style:{left:`${c.x}px`,top:`${c.y}px`},children:t("path",{d:[...d,...u].join("")})}),e.places.map((f,b)=>{if(!p(f,f))return null;let{name:y,state:_,detail:O,note:W,to:ie,group:Pe}=n(b),{tone:le,icon:Ie}=Oe(_??""),Xe={left:`${f.x}px`,top:`${f.y-Yt.height/2}px`,width:`${f.width}px`,height:`${Yt.height}px`};return t("a",{href:ie,class:`vertex ${le} ${Pe?"group":""}`,style:Xe,title:W?`${y}: ${W}`:y,"data-state":_,children:[t(he,{name:Ie}),t("strong",{children:y}),t("small",{children:[_&&L(_),O].filter(Boolean).join(" · ")})]},b)})]})})}function Ba({tasks:e,linkOf:n}){return t(J,{label:o(`Tasks
任务`),tall:!0,columns:[{title:o(`Task
任务`),cell:r=>t("a",{href:n(r),children:r.name})},{title:o(`State
状态`),width:160,cell:({state:r})=>r&&t(S,{state:r})},{title:o(`Depends on
依赖`),cell:({depends_on:r=[]})=>r.slice(0,20).join(", ")+(r.length>20?", …":"")}],rows:e,keyOf:({name:r})=>r,empty:""})}function ro({tasks:e,shape:n,linkOf:r}){let s=e.length>Ja,a=w("graph")==="table"?"table":s&&w("graph")!=="all"?"groups":"all",{groups:i,layout:l}=at(()=>{let u=a==="groups"?Ma(e):void 0;return a==="table"?{groups:u,layout:rr([])}:{groups:u,layout:rr(u??e,Gc(u?.map(({label:h})=>h)??e.map(({name:h})=>h)))}},[n,a]),m=u=>u.members.flatMap(h=>e[h]??[]),c=u=>{let h=i?.[u];if(h&&h.members.length>1)return{name:h.label,...Hc(m(h)),to:E({group:h.name}),group:!0};let f=e[h?.members[0]??u]??{name:""};return{...f,to:r(f),group:!1}},p=i?.find(({name:u})=>u===w("group")),d=[...s?[["groups",o(`Groups
分组`)]]:[],["all",o(`All tasks
全部任务`)],["table",o(`Table
表格`)]];return t("div",{class:"graph-frame",children:[t("div",{class:"card-foot",children:[t("span",{class:"muted",children:o(`{n} task|{n} tasks
{n} 个任务`,{n:e.length})}),t(_e,{label:o(`Graph
依赖图`),value:a,options:d,onChange:u=>X(E({graph:u,group:null}))})]}),a==="table"?t(Ba,{tasks:e,linkOf:r}):t(Kc,{layout:l,boxAt:c}),p&&t(Ba,{tasks:m(p).sort((u,h)=>ir.indexOf(u.state??"")-ir.indexOf(h.state??"")),linkOf:r},p.name)]})}function Zc({items:e,state:n,running:r,wait_driver:s}){let a=e?e.find(i=>i.wait)?.wait?.kind:n==="running"?s:void 0;if(!(r>0))return a==="job"||a==="run"||a==="wait"?"other_job":a}function lr(e){let{name:n,depends_on:r,state:s,reason:a,shards:i,done:l,started_at:m,ended_at:c}=e,p=Zc(e),d=e.items?.find(h=>h.wait)?.waiting_cause;if(p)return{name:n,depends_on:r,state:"waiting",detail:L(p),note:d&&Ln(d)};if(s==="skipped")return{name:n,depends_on:r,state:s,detail:a,note:a};if(e.marked_done)return{name:n,depends_on:r,state:s,detail:o(`Marked as done
标记为完成`)};let u=m&&c?G(A(c)-A(m)):void 0;return{name:n,depends_on:r,state:s,detail:i>1?`${$(l)} / ${$(i)}`:u}}function za({id:e,job:n}){let{namespace:r,name:s}=et(e),a=P("/v1/runs",{namespace:r,job:s,state:"running,succeeded,failed,cancelled",per_page:20}),i=x(n?a:null,{on:["run"],job:e}).data?.items??[],l=w("run")||i[0]?.id,m=x(l?Le(l,"",{brief:!0}):null,b=>({on:["run"],run:l,every:b?.state==="running"?700:void 0})),c=m.data,p=c?.tasks?.map(lr),d=new Map(p?.map(b=>[b.name,b])),u=w("run")&&c?c.version:n?.version,h=u===c?.version?p:n?.spec?.tasks.map(({name:b,depends_on:y,driver:_})=>({...d.get(b)??{name:b,detail:_},depends_on:y}));if(!h)return t(B,{children:o(`The job was deleted. Roll back to a version to restore it.
作业已删除，可通过回滚恢复。`)});let f=i.length>0&&t(g,{children:[c&&c.version!==n?.version&&t("span",{class:"muted",children:o(`States are from a run of version {version}
状态来自版本 {version} 的运行`,{version:String(c.version)})}),t(ee,{id:c?.id}),t("select",{"aria-label":o(`Run
运行`),value:w("run"),onChange:b=>X(E({run:b.currentTarget.value})),children:[t("option",{value:"",children:o(`Latest run
最近一次运行`)}),i.map(b=>t("option",{value:b.id,children:[yt(A(Ea(b)),V(e))," · ",L(b.state)]},b.id))]})]});return t(R,{title:o(`Tasks
任务`),actions:f,children:[t(ge,{of:m}),t(ro,{tasks:h,shape:`${u??0} ${h.length}`,linkOf:b=>c&&d.has(b.name)?St(c.id,{task:b.name}):Re(e,"source")})]})}function Xc({id:e,block:n}){let r={expr:n.cron,tz:n.timezone},[s,a]=e.split("/"),i=P("/v1/cron",{...r,namespace:s,job:a,n:1,lang:fe.value}),l=x(n.cron?i:null).data?.words,m=d=>d&&t(C,{at:d,job:e}),c=n.blackout?.map(({cron:d,duration:u,from:h,to:f},b)=>t("div",{children:d?o(`{cron} for {duration}
{cron}，持续{duration}`,{cron:d,duration:ot(u)}):[m(h)," – ",m(f)]},b)),p=n.cron&&t(g,{children:[l," ",t("a",{class:"mono",href:P("/ui/cron",r),children:n.cron})]});return t(se,{rows:[[o(`Cron
Cron`),p],[o(`Every
间隔`),ot(n.every)],[o(`First time
首次时间`),n.from],[o(`Only on
仅限日期`),n.only_on&&[n.only_on,n.otherwise&&`otherwise = ${n.otherwise}`].filter(Boolean).join(", ")],[o(`Specific times
单次时间`),n.at?.length],[o(`Time zone
时区`),n.timezone??"UTC"],[o(`Parameters
参数`),n.params&&t(We,{of:n.params})],[o(`Jitter
随机延迟`),ot(n.jitter)],[o(`Overlap
重叠策略`),n.overlap&&L(n.overlap)],[o(`Start deadline
启动期限`),ot(n.start_deadline)],[o(`From
从`),m(n.not_before)],[o(`Until
至`),m(n.not_after)],[o(`Blackouts
禁止时段`),c]]})}function Yc({id:e,shift:n}){let{kind:r,from:s,to:a,affected:i,times:l,timezone:m}=n,c={from:s,to:a,zone:To(m),date:gt(we(Date.parse(n.at),m).slice(0,10),{month:"long",day:"numeric"})},p=r==="gap"?l.length>0?o(`The clock change skips a scheduled time. The job runs right after the change:
作业的计划时间落在被跳过的时段内，将在其后立即运行：`):o(`The clock change skips a scheduled time, and the job does not run for it.
作业的计划时间落在被跳过的时段内，不会运行。`):o(`A scheduled time occurs twice. The job runs at:
作业的计划时间会出现两次，实际运行于：`);return t("li",{"data-shift":r,children:[t(S,{state:i?"late":"none",children:L(r)}),t("div",{children:[r==="gap"?o(`On {date} the clocks of {zone} go forward from {from} to {to}.
{date}，{zone} 的时钟从 {from} 拨快到 {to}。`,c):o(`On {date} the clocks of {zone} go back from {from} to {to}.
{date}，{zone} 的时钟从 {from} 拨回到 {to}。`,c)," ",i?p:o(`No scheduled time is affected.
不影响此作业。`)," ",t("span",{class:"spaced",children:l.map(d=>t(C,{at:d,job:e},d))})]})]})}function qa(e){let n=a=>e.reduce((i,l)=>i+(l[a]??0),0),[r,s]=[n("excluded"),n("blackout")-n("excluded")];return[o(`due {n} time|due {n} times
计划 {n} 次`,{n:n("count")}),s>0?o(`{n} in a blackout
{n} 次在禁止时段内`,{n:s}):"",r>0?o(`{n} excluded by the calendar
{n} 次被日历排除`,{n:r}):""].filter(Boolean)}var Va=e=>[gt(e.date,{dateStyle:"full"}),...qa([e])].join(" · "),Wa={ArrowLeft:-1,ArrowRight:1,ArrowUp:-7,ArrowDown:7};function em({calendar:{days:e,changes:n},chosen:r,today:s}){let a=Math.max(...e.map(p=>p.count)),i=Array.from({length:12},(p,d)=>e.filter(({date:u})=>Number(u.slice(5,7))===d+1)),l=Array.from({length:7},(p,d)=>gt(`2024-01-0${d+1}`,{weekday:"narrow"})),m=p=>{let d=r&&p.key in Wa?e[e.indexOf(r)+(Wa[p.key]??0)]:void 0;d&&(p.preventDefault(),Je({day:d.date}),p.currentTarget.querySelector(`[value="${d.date}"]`)?.focus())},c=(p,d)=>{let u=n.find(({date:b})=>b===p.date),h=[p.count-p.blackout>a/2?"due most":p.count>p.blackout&&"due",p.blackout>0&&"hatched",u&&"shift"],f=Va(p)+(u?` · ${L(u.kind)}`:"");return t("button",{value:p.date,class:h.filter(Boolean).join(" "),style:d===0?{gridColumnStart:new Date(p.date).getUTCDay()||7}:void 0,title:f,"aria-label":f,"aria-pressed":p===r,"aria-current":p.date===s?"date":void 0,tabIndex:p===r?0:-1,onClick:()=>Je({day:p.date}),children:d+1},p.date)};return t("div",{class:"year",onKeyDown:m,children:i.map((p,d)=>t("div",{class:"month",children:[t("h3",{children:p[0]&&gt(p[0].date,{month:"long"})}),l.map((u,h)=>t("small",{"aria-hidden":!0,children:u},h)),p.map(c)]},d))})}function tm({id:e,day:n}){let r=n.times??[];return t("div",{class:"day","aria-live":"polite",children:[t("strong",{children:Va(n)}),t("span",{class:"spaced",children:[r.map(({time:s,blackout:a,excluded:i})=>t("span",{class:a?"tag hatched":"tag",children:[t(C,{at:s,job:e})," ",a&&L(i?"calendar":"blackout")]},s)),n.count>r.length&&o(`and {n} more
另有 {n} 项`,{n:n.count-r.length})]})]})}function nm({id:e}){let n=we(hn.value,V(e)).slice(0,10),r=$e("year")||Number(n.slice(0,4)),s=Qr.value==="job"?null:V(),a=x(H(e,"/calendar",{year:r,tz:s}),{on:["job"],job:e,every:36e5}),i=(p,d)=>t("a",{class:"button icon-button",href:E({year:r+p,day:null}),"aria-label":d,title:d,children:t(he,{name:p<0?"left":"right"})}),l=a.data?.days??[],m=l.find(({date:p})=>p===w("day"))??l.find(({date:p})=>p===n)??l[0],c=t(g,{children:[t("span",{class:"muted",children:[qa(l).join(" · ")," · ",o(`dates in {zone}
按 {zone} 日期`,{zone:To(a.data?.timezone??"")})]}),i(-1,o(`Previous year
上一年`)),i(1,o(`Next year
下一年`))]});return t(R,{title:r,actions:c,children:t(z,{of:a,children:p=>t(g,{children:[m&&t(tm,{id:e,day:m}),t(em,{calendar:p,chosen:m,today:n}),t("ul",{class:"legend card-foot","aria-label":o(`Legend
图例`),children:[t("li",{children:[t("span",{class:"swatch day-due"})," ",L("due")]}),t("li",{children:[t("span",{class:"swatch hatched"})," ",l.some(d=>d.excluded)?o(`excluded by the calendar, or in a blackout
被日历排除，或在禁止时段内`):L("blackout")]}),t("li",{children:[t("span",{class:"swatch shift"})," ",o(`clock change
时钟调整`)]}),t("li",{children:o(`Past days are calculated from the current version. The ledger shows the actual outcomes.
过去的日期按当前版本推算，实际结果请见台账。`)})]}),t("ul",{class:"list shifts",children:p.changes.map(d=>t(Yc,{id:e,shift:d},`${d.at} ${d.timezone}`))}),p.notes?.map(d=>t(v,{tone:"info",children:d},d))]})})})}function Ha({id:e,job:n}){let r=n?.spec?.schedules??[];return n?r.length===0?t(B,{children:o(`The job has no schedule. It is started manually, by a trigger, or after another job.
没有计划：由手动、触发器或上游作业启动。`)}):t(g,{children:[r.map((s,a)=>t("div",{class:"card padded",children:t(Xc,{id:e,block:s})},a)),t(nm,{id:e})]}):t(B,{children:o(`The job was deleted. Roll back to a version to restore it.
作业已删除，可通过回滚恢复。`)})}function Ua({id:e}){let n=w("form")==="json"?"json":"hcl",r=x(H(e,"/source",{version:$e("version")||null,form:n}),{on:["job"],job:e}),s=r.data,a=[["hcl",o(`Original source
应用时的原文`)],["json",o(`Effective settings
实际生效`)]];return t(R,{title:s?[o(`Version {version}
版本 {version}`,{version:String(s.version)}),s.file].filter(Boolean).join(" · "):o(`Source
源码`),actions:t(_e,{label:o(`Source
源码`),value:n,options:a,onChange:i=>X(E({form:i}))}),class:"source",children:t(z,{of:r,children:({text:i,verified:l})=>t(g,{children:[!l&&t(v,{tone:"info",children:o(`This source uses variables, so it cannot be compared with the job's effective settings.
此配置块使用了变量，无法与实际生效的内容核对。`)}),t(jn,{label:o(`Source
源码`),text:i})]})})})}var be=(e="")=>Ee(e)||0,st=({of:e})=>e?t(g,{children:G(be(e))}):t(me,{});function en({of:e}){if(!e?.before)return t(me,{});let n=Math.round((be(e.usual)/be(e.before)-1)*100),r=`${n<0?"−":"+"}${Math.abs(n)}%`;return e.slowdown?t(S,{state:"slow",children:[o(`{duration} slower
变慢 {duration}`,{duration:G(be(e.slowdown))})," ",t("span",{class:"trend-share",children:["(",r,")"]})]}):t("span",{class:"muted",children:r})}function so(){return t("small",{class:"muted",children:o(`The last successes of the period are compared with the first. A task is slower if it consistently takes 25% and one second more.
比较该时段内最后几次与最初几次成功的耗时。耗时持续增加至少 25% 且至少一秒的任务视为变慢。`)})}var tn=["succeeded","failed","cancelled"],xt=({from:e,to:n},r)=>(r-A(e))/(A(n)-A(e))*100;function cr(e,n){let[r,s,a]=[A(n.from),A(n.to),Rt(e.timezone)];return s-r<=Hr?`${bt(r,a)} ${we(r,a).slice(11,16)}`:s-r<2*Ur?bt(r,a):`${bt(r,a)} – ${bt(s-1,a)}`}function ao({job:e},{from:n,to:r}){return P("/ui/runs",{job:e.name,ns:e.namespace,from:n,to:r,state:tn.join(",")})}var mr=(e,n)=>e.days.find(({from:r})=>r===n.from)?.runs??0;function dr(e,n){let{median:r,longest:s}=n;return[cr(e,n),o(`{n} run|{n} runs
{n} 次运行`,{n:mr(e,n)}),...tn.map(a=>n[a]>0&&`${$(n[a])} ${L(a)}`),r&&o(`median {duration}
中位数 {duration}`,{duration:G(be(r))}),s&&o(`longest {duration}
最长 {duration}`,{duration:G(be(s))})].filter(Boolean).join(" · ")}function Ga(e){let n=r=>Math.max(0,...e.map(s=>be(s[r])));return Math.min(n("longest"),2*n("median")||1/0)||1}function om(e,{from:n,to:r}){let s=xt(e,A(n));return{left:`${s}%`,width:`${xt(e,A(r))-s}%`}}var Qa=(e,n)=>`${Math.min(be(e)/n,1)*100}%`;function rm({period:e,ceiling:n}){return t(g,{children:[t("span",{class:"trend-durations",children:[e.longest&&t("span",{class:"trend-longest",style:{height:Qa(e.longest,n)}}),e.median&&t("span",{class:"trend-median",style:{height:Qa(e.median,n)}})]}),t("span",{class:"trend-results",children:tn.map(r=>e[r]>0&&t("span",{class:Oe(r).tone,style:{flexGrow:e[r]}},r))})]})}function sm({trend:e}){let n=Rt(e.timezone),r=ys(A(e.from),A(e.to),n,innerWidth<760?3:9);return t("div",{class:"trend-times","aria-hidden":!0,children:r.filter(({time:s})=>xt(e,s)<90).map(({time:s,unit:a})=>t("span",{style:{left:`${xt(e,s)}%`},children:a==="minute"?we(s,n).slice(11,16):bt(s,n)},s))})}function am(){return t("ul",{class:"legend","aria-label":o(`Legend
图例`),children:[t("li",{children:[t("span",{class:"swatch trend-median"})," ",o(`Median of successes
成功耗时中位数`)]}),t("li",{children:[t("span",{class:"swatch trend-longest"})," ",o(`Longest
最长耗时`)]}),tn.map(e=>t("li",{children:[t("span",{class:`swatch trend-result ${Oe(e).tone}`})," ",L(e)]},e))]})}function pr({trend:e,periods:n,label:r}){let[s,a]=k(),i=n.find(({from:c})=>c===s)??n.at(-1),l=Ga(n),m=c=>{let p=[...c.currentTarget.querySelectorAll("a")],d=p.findIndex(f=>f===c.target),h={ArrowLeft:d-1,ArrowRight:d+1,Home:0,End:p.length-1}[c.key];h===void 0||c.altKey||(c.preventDefault(),p[h]?.focus())};return t("div",{class:"trend-chart",children:[t("div",{class:"trend-scale","aria-hidden":!0,children:[t("span",{children:G(l)}),t("span",{children:G(l/2)}),t("span",{children:"0"})]}),t("div",{class:"trend-plot",role:"group","aria-label":r,onKeyDown:m,children:n.map(c=>t("a",{href:ao(e,c),style:om(e,c),"aria-label":dr(e,c),tabIndex:c===i?0:-1,onFocus:()=>a(c.from),onPointerEnter:()=>a(c.from),children:t(rm,{period:c,ceiling:l})},c.from))}),t(sm,{trend:e}),t("div",{class:"trend-foot",children:[t("span",{class:"trend-readout",children:i&&dr(e,i)}),t(am,{})]})]})}function Ka({trend:e,periods:n}){let r=Math.max(1,...n.map(({median:a})=>be(a))),s=(a,i,l)=>{let m=xt(e,A(a.from));return`M${m} ${i}v${-l}h${(xt(e,A(a.to))-m)*.8}v${l}z`};return t("svg",{class:"trend-small",viewBox:"0 0 100 24",preserveAspectRatio:"none","aria-hidden":"true",children:[t("path",{d:n.map(a=>s(a,20,be(a.median)/r*20)).join("")}),t("path",{class:"bad",d:n.map(a=>a.failed>0?s(a,24,3):"").join("")})]})}function Za({trend:e,periods:n,label:r}){let s=[{title:o(`Period
时间范围`),width:220,cell:a=>cr(e,a)},{title:o(`Runs
运行`),cell:a=>t("a",{href:ao(e,a),children:$(mr(e,a))})},{title:o(`Median of successes
成功耗时中位数`),cell:({median:a})=>t(st,{of:a})},{title:o(`Longest
最长耗时`),show:"minor",cell:({longest:a})=>t(st,{of:a})},{title:o(`Successes
成功次数`),show:"minor",cell:({succeeded:a})=>$(a)},{title:o(`Failures
失败次数`),cell:({failed:a})=>$(a)},{title:o(`Cancellations
取消次数`),show:"minor",cell:({cancelled:a})=>$(a)}];return t(J,{label:r,columns:s,rows:n.toReversed(),keyOf:({from:a})=>a??"",empty:""})}q(["1 year","1 年"],["24 hours","24 小时"],["30 days","30 天"],["7 days","7 天"],["90 days","90 天"]);var Xa={name:"30d",title:"30 days",step:"day"},Ya=[{name:"1d",title:"24 hours",step:"hour"},{name:"7d",title:"7 days",step:"day"},Xa,{name:"90d",title:"90 days",step:"day"},{name:"365d",title:"1 year",step:"week"}],ei=()=>Ya.find(({name:e})=>e===w("range"))??Xa;function io(e){let{name:n,step:r}=ei();return{from:`-${n}`,step:r,tz:e}}function lo(){return t(_e,{label:o(`Period
时间范围`),value:ei().name,options:Ya.map(({name:e,title:n})=>[e,o(n)]),onChange:e=>X(E({range:e,row:null}))})}function ti(e,n,r){let s=H(e,"/trend",{...io(V(e)),task:r});return x(n?s:null,{on:["run"],job:e,every:5*vn})}function im({id:e,trend:n}){let r=w("task"),s=!!r&&!!n.more_tasks&&!n.tasks.some(({name:d})=>d===r),a=ti(e,s,r).data,i=s&&a||n,l=r?i.tasks.find(({name:d})=>d===r):i,m=r?o(`Task {task}
任务 {task}`,{task:r}):o(`Whole job
整个作业`),c=w("view")==="table"?Za:pr,p=t(g,{children:[r&&t("a",{href:E({task:null}),children:o(`Show the whole job
显示整个作业`)}),l?.change&&t("span",{class:"muted",children:o(`Usually takes {duration}
通常耗时 {duration}`,{duration:G(be(l.change.usual))})}),l?.change?.slowdown&&t(en,{of:l.change}),t(_e,{label:o(`Show as
显示方式`),value:c===pr?"":"table",options:[["",o(`Chart
图表`)],["table",o(`Table
表格`)]],onChange:d=>X(E({view:d}))})]});return t(R,{title:m,actions:p,class:"trend",children:l?.days.length?t(c,{trend:i,periods:l.days,label:o(`Durations and results
耗时与结果`)}):t(B,{children:r?o(`This task has not run in this period.
该任务在此时段内没有运行。`):o(`No run has ended in this period.
此时段内没有已结束的运行。`)})})}function lm({trend:e}){let n=(a,i,l)=>be(l.change?.[a])-be(i.change?.[a]),r=e.tasks.toSorted((a,i)=>n("slowdown",a,i)||n("usual",a,i)),s=[{title:o(`Task
任务`),cell:({name:a})=>t("a",{href:E({task:a}),title:a,children:a})},{title:o(`Difference
变化`),width:230,sorted:"descending",cell:({change:a})=>t(en,{of:a})},{title:o(`Trend
趋势`),share:22,cell:({days:a})=>t(Ka,{trend:e,periods:a})},{title:o(`At first
最初耗时`),width:100,show:"minor",cell:({change:a})=>t(st,{of:a?.before})},{title:o(`Usually
通常耗时`),width:100,cell:({change:a})=>t(st,{of:a?.usual})},{title:o(`Failures
失败次数`),width:90,show:"minor",cell:({days:a})=>$(a.reduce((i,{failed:l})=>i+l,0))}];return t(R,{title:o(`Tasks
任务`),actions:t(so,{}),class:"trend-tasks",children:[t(J,{label:o(`Tasks
任务`),columns:s,rows:r,keyOf:({name:a})=>a,isCurrent:({name:a})=>a===w("task"),empty:""}),e.more_tasks&&t(v,{tone:"info",children:o(`Only {n} of the tasks are listed. Slower tasks are listed first.
仅列出 {n} 个任务，变慢的任务排在最前。`,{n:r.length})})]})}function ni({id:e}){let n=ti(e,!0);return t(g,{children:[t("div",{class:"filters",children:t(lo,{})}),t(pe,{of:n.data}),t(z,{of:n,children:r=>t(g,{children:[t(im,{id:e,trend:r}),r.tasks.length>0&&t(lm,{trend:r})]})})]})}function oi(e){let n=[],[r,s]=[0,0],a=-1;for(let i of e.split(`
`)){let l=/^@@ -(\d+)(?:,\d+)? \+(\d+)/.exec(i),m=i.slice(1).replace(/\r$/,"");if(l)a>=0&&n.push({changed:!1}),[r,s,a]=[Number(l[1]),Number(l[2]),n.length];else{if(a<0)continue;i.startsWith("-")?n.push({left:{line:r++,text:m},changed:!0}):i.startsWith("+")?(n[a++]??={changed:!0}).right={line:s++,text:m}:i.startsWith(" ")&&(a=n.push({left:{line:r++,text:m},right:{line:s++,text:m},changed:!1}))}}return n}var ur=2e3;function ri({side:e,change:n}){return t(g,{children:[t("td",{class:"number",children:e?.line}),t("td",{class:e?n:"absent",children:e?.text})]})}function cm({diff:e}){let n=oi(e.unified);if(n.length+e.changes.length===0)return t(B,{children:o(`These versions are identical.
两个版本相同。`)});let r=({version:s})=>t(g,{children:[t("td",{class:"number"}),t("th",{scope:"col",children:o(`Version {version}
版本 {version}`,{version:String(s)})})]});return t(g,{children:[t("table",{class:"diff","aria-label":o(`Source
源码`),children:[t("thead",{children:t("tr",{children:[r(e.from),r(e.to)]})}),t("tbody",{children:n.slice(0,ur).map(({left:s,right:a,changed:i},l)=>t("tr",{children:[t(ri,{side:s,change:i?"removed":""}),t(ri,{side:a,change:i?"added":""})]},l))})]}),n.length>ur&&t(B,{children:o(`and {n} more
另有 {n} 项`,{n:n.length-ur})}),!e.verified&&t(v,{tone:"info",children:o(`The source of a version uses variables, so it cannot be compared with the job's effective settings. The attributes below are the effective settings.
配置块使用了变量，无法与实际生效的内容核对。下列属性为实际生效的内容。`)}),t(Tn,{changes:e.changes})]})}function mm({id:e,version:n,current:r}){let s=H(e,"/diff",{from:r,to:n}),a=x(s);return a.data&&a.of===s?t(I,{action:rs(e,n,a.data.changes)}):null}function dm({id:e,versions:n,deleted:r}){let[s=0]=n,a=$e("to")||s,i=$e("from")||(n.find(p=>p<a)??a),l=x(H(e,"/diff",{from:i,to:a})),m=(p,d,u)=>t("select",{name:p,"aria-label":d,value:u,onChange:h=>X(E({from:i,to:a,[p]:h.currentTarget.value})),children:n.map(h=>t("option",{value:h,children:o(`Version {version}
版本 {version}`,{version:String(h)})},h))}),c=t(g,{children:[m("from",o(`From
从`),i),"→",m("to",o(`To
到`),a),[...new Set([i,a])].filter(p=>r||p!==s).map(p=>t(mm,{id:e,version:p,current:s},p))]});return t(R,{title:o(`Changes
变更`),actions:c,children:n.length===1?t(B,{children:o(`This job has only one version.
目前只有一个版本。`)}):t(z,{of:l,children:p=>t(cm,{diff:p})})})}function pm({summary:e,rollback_of:n}){return[n&&o(`rollback to version {version}
回滚到版本 {version}`,{version:String(n)}),e].filter(Boolean).join(": ")}var um=e=>[{title:o(`Version
版本`),width:160,cell:({version:n,deleted_at:r,deleted_by:s})=>t("span",{class:"spaced",children:[t("a",{href:E({to:n,from:null}),children:o(`Version {version}
版本 {version}`,{version:String(n)})}),r&&t("span",{title:Ce(s),children:t(S,{state:"deleted"})})]})},{title:o(`Applied
应用时间`),width:te,cell:n=>t(C,{at:n.created_at,job:e})},{title:o(`By
操作者`),cell:({by:n})=>n&&t(Fo,{of:n})},{title:o(`What changed
变更内容`),cell:n=>t(F,{text:pm(n),job:e})},{title:o(`File
文件`),show:"minor",width:170,cell:({version:n,file:r})=>t("a",{href:Re(e,"source",{version:n}),title:r,children:r??o(`Source
源码`)})},{title:o(`Commit
提交`),show:"minor",width:160,cell:({commit:n})=>n&&t(F,{text:Oo(n)})}];function si({id:e,job:n}){let r=x(H(e,"/versions"),{on:["job"],job:e});return t(z,{of:r,children:({items:s})=>t(g,{children:[t(pe,{of:r.data}),t(J,{label:o(`Versions
版本`),columns:um(e),rows:s,keyOf:({version:a})=>String(a),isCurrent:({version:a})=>a===($e("to")||s[0]?.version),empty:""}),t(dm,{id:e,versions:s.map(({version:a})=>a),deleted:!n})]})})}q(["Backfills","回填"],["Graph","依赖图"],["History","历史"],["Schedule","计划"],["Source","源码"],["Trends","趋势"],["Versions","版本"]);var ai=[{name:"history",title:"History",View:Da},{name:"trends",title:"Trends",View:ni},{name:"graph",title:"Graph",View:za},{name:"schedule",title:"Schedule",View:Ha},{name:"backfills",title:"Backfills",View:Ca},{name:"versions",title:"Versions",View:si},{name:"source",title:"Source",View:Ua}];function fm({id:e,job:n}){let r=l=>l&&t("span",{class:"spaced",children:l.map(m=>t(Rn,{id:`${n.namespace}/${m}`},m))}),s=!n.paused&&!n.shadow&&n.next&&t(g,{children:[t(C,{at:n.next,job:e})," · ",t(Nt,{at:n.next,job:e})]}),a=n.spec?.tasks.flatMap(({name:l,shards:m})=>typeof m?.max_failures=="number"?`${l}: ${m.max_failures}`:[]),i=n.paused&&t(g,{children:[t(C,{at:n.paused_at,job:e})," ",Ce(n.pause?.by)]});return t(se,{rows:[[o(`Schedule
计划`),(n.schedules.length>0||!(n.after??n.triggers))&&t(ps,{job:n})],[o(`Triggers
触发器`),n.triggers?.map(ds).join(" · ")],[o(`Overlap applies per
重叠策略的分组参数`),n.spec?.overlap_by?.join(", ")],[o(`Limit of failed shards
失败分片上限`),a?.slice(0,10).join(", ")],[o(`Next
下次触发`),s],[n.next_delayed?.trigger==="repeat"?o(`Next repeat
下次循环`):o(`Delayed run
延迟运行`),n.next_delayed&&t("a",{href:St(n.next_delayed.id),children:t(C,{at:n.next_delayed.not_before,job:e})})],[o(`Paused
暂停于`),i],[o(`Paused until
暂停至`),n.resumes_at&&t(C,{at:n.resumes_at,job:e})],[o(`Pause reason
暂停原因`),n.pause?.reason],[o(`Shadow mode
影子模式`),n.shadow&&o(`Scheduled times are recorded, but no run starts.
只记录计划时间，不启动运行。`)],[o(`Last success
上次成功`),t(C,{at:n.stats?.last_success_at,job:e})],[o(`Version
版本`),n.version],[gm(n.after_when),r(n.after)],[o(`Followed by
下游作业`),r(n.followed_by)],[o(`Labels
标签`),n.labels&&t(We,{of:n.labels,to:l=>P("/ui/jobs",{label:l})})]]})}function hm({id:e,tab:n}){let r=x(H(e),{on:["job","run","fire"],job:e}),s=x(r.error?.status===404?H(e,"/versions"):null).data,a=ai.find(({name:u})=>u===n);if(!a)return t(Kr,{});let i=r.data,l=i?[i]:[],{namespace:m,name:c}=et(e),p=i&&t(g,{children:[t(I,{primary:!0,action:os(l),shortcut:"r"}),t(I,{action:i.paused?Yr(l):Xr(l)}),t(I,{action:es(l)}),t("a",{class:"button",href:P("/ui/edit",{job:e}),children:[t(he,{name:"edit"}),o(`Edit
编辑`)]}),t(I,{action:ss(l)})]}),d=i?t(hs,{job:i}):s&&t(S,{state:"deleted"});return t(D,{title:`${Z(e)} · ${o(a.title)}`,heading:t(Ge,{id:e}),aside:d,actions:p,zone:V(e),children:[!s&&t(ge,{of:r}),s&&t(v,{tone:"warn",children:[o(`This job has been deleted. Only its history is kept.
此作业已删除，仅保留其历史记录。`)," ",t("a",{href:Re(e,"versions"),children:o(`Restore a version
恢复某个版本`)})]}),i?.description&&t("p",{class:"description",children:i.description}),i&&t(fm,{id:e,job:i}),i&&t(fa,{job:i}),i??s?t(g,{children:[t("nav",{class:"tabs","aria-label":o(`Views of the job
作业视图`),children:[ai.map(u=>t("a",{href:Re(e,u.name),"aria-current":u===a?"page":void 0,children:o(u.title)},u.name)),t("a",{class:"away",href:P("/ui/timeline",{ns:m,job:c}),children:o(`Timeline
时间线`)}),t("a",{href:Ir(e),children:o(`Ledger
台账`)})]}),t(a.View,{id:e,job:i})]}):!r.error&&t(ke,{})]})}function gm(e){return e==="any"?o(`Runs after any of
上游作业（任一）`):e==="same_day"?o(`Runs for each day after
上游作业（同一天）`):o(`Runs after
上游作业`)}function ii({name:e,label:n}){let r=V(),s=ut(w(e),ye()),a=({currentTarget:{value:l}})=>{let m=ut(`${l}Z`,0);m&&Je({...as,[e]:it(Gr(m,r))})},i=s?we(s,r).slice(0,16):"";return t("input",{type:"datetime-local",name:e,"aria-label":n,defaultValue:i,onChange:a},`${r} ${Jr.value}`)}var li=["-1h","-12h","-24h","-7d","-30d"];function co(){let e=w("from"),n=w("to")!==""||e!==""&&!li.includes(e),r=s=>{let a=ut(e,ye())||ut("-24h",ye()),i=l=>it(Math.ceil(l/6e4)*6e4);X(ht(s==="custom"?{from:i(a),to:i(ye())}:{from:s,to:null}))};return t(g,{children:[t("select",{name:"period","aria-label":o(`Period
时间范围`),value:n?"custom":e,onChange:s=>r(s.currentTarget.value),children:[t("option",{value:"",children:o(`Any time
不限时间`)}),li.map(s=>t("option",{value:s,children:o(`Last {duration}
最近{duration}`,{duration:G(Ee(s))})},s)),t("option",{value:"custom",children:o(`Custom range
自定义…`)})]}),n&&t("span",{class:"range",children:[t(ii,{name:"from",label:o(`From
从`)}),"–",t(ii,{name:"to",label:o(`To
到`)})]})]})}function bm(e){let n=typeof e=="string"&&/^(\s*[=+\-@＝＋－＠]|[\t\r\n])/.test(e)?`'${e}`:String(e??"");return/[",;\t\r\n]/.test(n)?`"${n.replaceAll('"','""')}"`:n}function ci(e){return`\uFEFF${e.map(n=>`${n.map(bm).join()}\r
`).join("")}`}var ym=1e5,wm=999,mi=["scheduled_at","until","count","namespace","job","version","outcome","reason","result","started_at","ended_at","run_id"],vm=e=>[...mi.map(n=>({count:1,...e})[n]),(e.failure??e.cause)?.text];async function km(e){let n=[],r,s;do{let i=await Mr(P("/v1/fires",{...e,per_page:wm,page_token:r}));n.push(...i.items.map(vm)),r=i.next_page_token,s=i.incomplete??s}while(r&&n.length<ym);let a=document.createElement("a");a.href=URL.createObjectURL(new Blob([ci([[...mi,"cause"],...n])],{type:"text/csv"})),a.download=r?`ledger-newest-${n.length}.csv`:"ledger.csv",a.click(),URL.revokeObjectURL(a.href),r&&qe(o(`The file contains the newest {n} rows. Choose a shorter period to export the others.
文件包含最新的 {n} 行。其余请缩短时间范围后导出。`,{n:n.length})),s&&qe(gs(s))}function di({filter:e}){let[n,r]=k(!1);return t("button",{onClick:()=>{n||(r(!0),km(e).catch(a=>qe(Q(a).message)).finally(()=>r(!1)))},"aria-disabled":n,children:[t(he,{name:"download"}),n?o(`Loading…
加载中…`):"CSV"]})}var mo=e=>Yn(T(e),e.scheduled_at);function xm({outcome:e,result:n,scheduled_at:r,started_at:s}){return!e&&A(r)>ye()?"committed":n??(e==="ran"&&s?"running":e)}function Tm({fire:e}){return t("span",{class:"spaced",children:[t(Sn,{state:xm(e),reason:e.reason}),e.count!==void 0&&e.count>1&&t("a",{href:E({open:mo(e)}),children:["×",$(e.count)]}),!!e.healed&&t(S,{state:"healed"})]})}var Cm=()=>[{title:o(`Due
计划时间`),width:te,cell:e=>t("a",{href:E({open:mo(e)}),children:t(C,{at:e.scheduled_at,job:T(e)})})},{title:o(`Job
作业`),share:20,cell:e=>t(Te,{id:T(e)})},{title:o(`Outcome
结果`),width:250,cell:e=>t(Tm,{fire:e})},{title:o(`Cause
原因`),cell:e=>t(Et,{of:e,job:T(e)})},{title:o(`Duration
耗时`),width:90,show:"wide",cell:e=>t(Ue,{from:e.started_at,to:e.ended_at})},{title:o(`Run
运行`),width:134,show:"minor",cell:e=>t(ee,{id:e.run_id??e.healed_by})}],_m=["succeeded","failed","skipped","cancelled","ran","undecided"],Sm=[...Qo,"lost"];function Pm(){let{job:e,q:n,label:r}=He();return[w("ns").trim(),e,n&&`*${n}*`,...r].filter(Boolean).join(" ")||o(`All jobs
所有作业`)}function Rm(){let e={...He(),...Object.fromEntries(["outcome","reason","from","to"].map(a=>[a,w(a)]))},n=ae("/v1/fires",e,{on:["fire","run"]}),r=wt(n,mo),s=t(g,{children:[t(ft,{selection:r,actions:[Xn(r.rows)]}),r.rows.length===0&&t(I,{action:Zn(He(),Pm(),V())}),t(di,{filter:e})]});return t(D,{title:o(`Ledger
台账`),fill:!0,actions:s,children:[t(xe,{children:[t(At,{}),t(Ve,{name:"outcome",label:o(`Outcome
结果`),all:o(`Any outcome
所有结果`),words:_m}),t(Ve,{name:"reason",label:o(`Reason
原因`),all:o(`Any reason
所有原因`),words:Sm}),t(co,{})]}),t(Ft,{list:n,label:o(`Ledger
台账`),columns:Cm(),keyOf:mo,selection:r,empty:o(`No due time matches the filter.
没有符合条件的记录。`)}),t(eo,{})]})}var fr=["draining","maintenance","standby"],pi=(e,n)=>e.map(({name:r})=>({name:r,requires:{to:"administer"},perform:async s=>j("PUT",Ut(r,"/status"),n(s))})),nn=(e,n=1/0)=>({verb:o(`Drain
排空`),icon:"pause",dangerous:!0,body:t(g,{children:[t("p",{children:o(`The node gets no new tasks. Tasks that have not started move to other nodes.
节点不再接收新任务，尚未启动的任务将转移到其他节点。`)}),e.filter(r=>r.status==="ready"&&!r.no_jobs).length>=n&&t(v,{tone:"warn",children:o(`No node would be left to run tasks, so no job could start.
将没有节点可接收任务，任何作业都无法启动。`)}),e.some(r=>r.needed_for_quorum)&&t(v,{tone:"warn",children:o(`If you stop this node now, the cluster loses its quorum and starts no jobs.
如果现在停止此节点，集群将失去法定人数，无法启动任何作业。`)}),t(M,{name:"deadline",label:o(`Deadline
截止期限`),placeholder:"30m",hint:o(`Tasks that are still running after this time are stopped and restarted on other nodes. Leave empty to let them finish.
届时仍在运行的任务将被终止并在其他节点启动。留空则等待其结束。`)}),t(Ae,{name:"force",label:o(`Stop running tasks immediately
立即终止运行中的任务`)}),t(oe,{name:"status",label:o(`Node status
显示状态`),options:fr.map(r=>[r,L(r)])})]}),targets:pi(e.filter(r=>r.status!=="left"),r=>({status:fr.find(s=>s===K(r,"status")),deadline:On(r,"deadline","30m"),force:r.has("force")}))}),on=e=>({verb:o(`Return to service
重新启用`),icon:"play",body:t("p",{children:o(`The node gets new tasks again.
节点将重新接收任务。`)}),targets:pi(e.filter(n=>[...fr,"faulty"].includes(n.set_status)),()=>({status:"ready"}))});q(["manual","手动"]);function hr({run:e}){return e.delayed_until?t(S,{state:"delayed"}):t(S,{state:e.state==="pending"&&A(e.scheduled_at)>ye()?"committed":e.state})}var gr=()=>[{title:o(`Run
运行`),width:134,cell:e=>t(ee,{id:e.id})},{title:o(`Job
作业`),share:20,cell:e=>t(Te,{id:T(e)})},{title:o(`State
状态`),width:124,cell:e=>t(hr,{run:e})},{title:o(`Due
计划时间`),width:te,cell:e=>t(C,{at:e.for??e.scheduled_at??(br(e)?e.not_before:e.created_at),job:T(e)})},{title:o(`Duration
耗时`),width:90,show:"minor",cell:e=>t(Ue,{from:e.started_at,to:e.ended_at})},{title:o(`Trigger
触发方式`),width:100,show:"wide",cell:e=>L(e.trigger)},{title:o(`Nodes
节点`),width:140,show:"wide",cell:e=>t(ct,{names:e.nodes})},{title:o(`Cause
原因`),show:"minor",cell:e=>t(Et,{of:e,job:T(e)})}];function Lm(){let e={...He(),...Object.fromEntries(["state","trigger","node","from","to"].map(s=>[s,w(s)]))},n=ae("/v1/runs",e,{on:["run"]}),r=wt(n,s=>s.id);return t(D,{title:o(`Runs
运行`),fill:!0,actions:t(ft,{selection:r,actions:[$n(r.rows),En(r.rows)]}),children:[t(xe,{children:[t(At,{}),t(Pn,{name:"node",label:o(`Node
节点`)}),t(Ve,{name:"state",label:o(`State
状态`),all:o(`Any state
所有状态`),words:["pending","running","succeeded","failed","cancelled"]}),t(Ve,{name:"trigger",label:o(`Trigger
触发方式`),all:o(`Any trigger
所有触发方式`),words:["schedule","manual","after","notify","boot","path","call","job","delayed","repeat","heal","backfill"]}),t(co,{})]}),t(Ft,{list:n,label:o(`Runs
运行`),columns:gr(),keyOf:s=>s.id,selection:r,empty:o(`No run matches the filter.
没有符合条件的运行。`)})]})}var br=({trigger:e})=>e==="delayed"||e==="repeat";var Am=e=>[2,10,50].filter(n=>e>=n).length;function ui(){let e=x("/v1/nodes/rtt",{on:["node"],every:1e4});return t(R,{title:o(`Round trips, in milliseconds
往返时延（毫秒）`),children:t(z,{of:e,children:({nodes:n,rtt_ms:r,regions:s})=>t("div",{class:"round-trips",tabIndex:0,role:"group","aria-label":o(`Round trips, in milliseconds
往返时延（毫秒）`),children:[t("table",{children:[t("thead",{children:t("tr",{children:[t("td",{}),n.map(a=>t("th",{scope:"col",children:a},a))]})}),t("tbody",{children:n.map((a,i)=>t("tr",{children:[t("th",{scope:"row",children:a}),r[i]?.map((l,m)=>t("td",{class:"ticking","data-shade":l===null||i===m?void 0:Am(l),children:i===m?"":l?.toFixed(l<10?1:0)??"?"},m))]},a))})]}),t("p",{class:"spaced",children:s.map(({regions:a,rtt_ms:i})=>t("span",{class:"tag ticking",children:[a.join(" ↔ ")," ",i.toFixed(1)]},a.join()))})]})})})}var fi=["region","label","version"],gi=e=>({region:o(`Region
区域`),label:o(`Label
标签`),version:o(`Version
版本`)})[e];function Nm({by:e,name:n}){return n?e==="version"?t("span",{title:n,children:n}):t("a",{class:"name",href:ht({region:null,label:null,[e]:n}),title:n,children:n}):t(me,{})}function hi({by:e,name:n,states:r,n:s}){if(s===0)return t(g,{children:"0"});let a=t(S,{state:r.at(-1)??"",children:$(s)});return e==="version"||!n?a:t("a",{href:ht({q:null,region:null,label:null,[e]:n,state:r.join()}),children:a})}var $m=e=>[{title:gi(e),cell:({name:n})=>t(Nm,{by:e,name:n})},{title:o(`Ready
就绪`),width:130,cell:({ready:n,nodes:r})=>`${$(n)} / ${$(r)}`},{title:o(`Unreachable
失联`),width:120,cell:({name:n,unreachable:r})=>t(hi,{by:e,name:n,states:["suspect","down"],n:r})},{title:o(`Faulty
故障`),width:100,show:"minor",cell:({name:n,faulty:r})=>t(hi,{by:e,name:n,states:["faulty"],n:r})},{title:o(`Out of service
已停用`),width:110,show:"minor",cell:n=>$(n.out_of_use)},{title:o(`Running
运行中`),width:90,show:"minor",cell:({running:n})=>$(n)},{title:o(`Load
负载`),width:240,cell:({load:n,capacity:r})=>t(Fe,{used:n,limit:r})}];function bi({summary:e}){let n=fi.find(i=>i===w("by"))??"region",r=o(`Workers: {ready} of {n} ready
工作节点：共 {n} 个，{ready} 个就绪`,{ready:e.workers.ready,n:e.workers.nodes}),s=fi.map(i=>[i,gi(i)]),a=e[`${n}s`];return t(R,{title:r,class:"worker-totals",actions:t(_e,{label:o(`Group by
分组方式`),value:n,options:s,onChange:i=>Je({by:i})}),children:[t(J,{label:r,columns:$m(n),rows:a,keyOf:({name:i})=>i,empty:o(`None yet.
暂无。`)}),e.truncated&&a.length>=100&&t(v,{tone:"info",children:o(`Only the 100 largest groups are shown.
仅显示最大的 100 个分组。`)})]})}q(["leader","主节点"],["worker","工作节点"]);var uo={on:["node","leader"],every:1e3},fo=(e={})=>x(P("/v1/nodes/summary",e),{on:["node"],every:3e3}),ho=e=>e&&e.servers.ready_for_jobs+e.workers.ready_for_jobs,po=e=>e.worker?o(`worker
工作节点`):e.leader?o(`leader
主节点`):e.voter?o(`voter
投票者`):o(`non-voter
无投票权`),yr=({region:e,zone:n})=>[e,n].filter(Boolean).join(" / ");function wr({node:e}){if(!e.lease_until)return t(me,{});let n=A(e.lease_until)-ye();return n>0?t("span",{class:"ticking",children:G(n)}):t(S,{state:"down",children:o(`expired
已过期`)})}function vr({node:e}){let n=Ee(e.clock_offset??"");return Number.isNaN(n)?t(me,{}):t("span",{class:"ticking",children:(n<=-.5?"−":"+")+G(n)})}var kr=({node:e})=>e.no_jobs?t(g,{children:o(`no jobs
不运行作业`)}):t(Fe,{used:e.load,limit:e.capacity});function yi({total:e=0,available:n=0}){return e?t(Fe,{used:e-n,limit:e,text:`${Math.round((1-n/e)*100)}%`}):t(me,{})}function xr({node:{name:e,fault:n,set_status:r,measured:s}}){return!n||r!=="faulty"&&!s?.probe?.error?null:t(v,{tone:"bad",children:o(`Tasks fail to start on node {node}: {why}
节点 {node} 无法启动任务：{why}`,{node:e,why:n.reason})})}var wi=()=>[{title:o(`Node
节点`),cell:({name:e})=>t("a",{class:"name",href:Dr(e),title:e,children:e})},{title:o(`Status
状态`),width:130,cell:e=>t(S,{state:e.status})},{title:o(`Role
角色`),width:84,cell:e=>e.leader?t("strong",{children:po(e)}):po(e)},{title:o(`Load
负载`),width:180,cell:e=>t(kr,{node:e})},{title:o(`Running
运行中`),width:80,show:"minor",cell:e=>$(e.running)},{title:o(`Memory
内存`),width:150,show:"wide",cell:({measured:e})=>t(yi,{total:e?.memory_total,available:e?.memory_available})},{title:o(`Disk
磁盘`),width:150,show:"wide",cell:({measured:e})=>t(yi,{total:e?.disk_total,available:e?.disk_available})},{title:o(`Lease
租约`),width:116,show:"minor",cell:e=>t(wr,{node:e})},{title:o(`Clock
时钟偏差`),width:90,show:"wide",cell:e=>t(vr,{node:e})},{title:o(`Region
区域`),show:"minor",cell:e=>yr(e)||t(me,{})},{title:o(`Version
版本`),show:"minor",cell:({version:e})=>t("span",{title:e,children:e})}],Em=100,Om=["ready","suspect,down","faulty","draining","maintenance","standby","left"];function Fm({summary:e}){let{q:n,label:r}=He(),s={q:n,label:r,region:w("region").trim(),state:w("state")},a=fo(s).data?.workers,i=P("/v1/nodes",{role:"worker",...s,page_token:w("page"),per_page:Em}),l=x(i,uo),m=wt(l,({name:d})=>d),c=l.data?.next_page_token,p=l.data?.items.length??0;return t(R,{title:o(`Workers
工作节点`),class:"workers",actions:t(ft,{selection:m,actions:[nn(m.rows,ho(e)),on(m.rows)]}),children:[t(xe,{children:[t(nt,{name:"q",label:o(`Filter by name
按名称筛选`),main:!0}),t(nt,{name:"region",label:o(`Region
区域`)}),t(nt,{name:"label",label:o(`Label: key=value
标签：键=值`)}),t(Ve,{name:"state",label:o(`Status
状态`),all:o(`Any state
所有状态`),words:Om})]}),t(ge,{of:l}),t(J,{label:o(`Workers
工作节点`),columns:wi().filter(({title:d})=>d!==o(`Role
角色`)),rows:l.data?.items??(l.error&&[]),outdated:l.of!==i,keyOf:({name:d})=>d,selection:m,empty:o(`No worker matches.
没有符合条件的工作节点。`)},i),t("div",{class:"pager",children:[p>0&&a&&t("span",{children:o(`Showing {shown} of {n} worker|Showing {shown} of {n} workers
显示 {shown} 个，共 {n} 个工作节点`,{shown:p,n:a.nodes+a.left})}),c&&t("a",{href:E({page:c}),children:o(`Next page
下一页`)}),w("page")&&t("a",{href:E({page:null}),children:o(`First page
第一页`)})]})]})}function jm(){let e=x("/v1/nodes?role=server&per_page=1000",uo),n=fo().data,r=wt(e,({name:s})=>s);return t(D,{title:o(`Nodes
节点`),actions:t(ft,{selection:r,actions:[nn(r.rows,ho(n)),on(r.rows)]}),children:[t(ge,{of:e}),e.data?.items.map(s=>t(xr,{node:s},s.id)),t(J,{label:o(`Nodes
节点`),columns:wi(),rows:e.data?.items??(e.error&&[]),keyOf:({name:s})=>s,selection:r,empty:""}),n&&n.workers.nodes+n.workers.left>0&&t(g,{children:[t(bi,{summary:n}),t(Fm,{summary:n})]}),t(ui,{})]})}function Dm({error:{kind:e,namespace:n,job:r,text:s,fix:a,since:i,more:l}}){return t(v,{tone:"warn",children:[t("div",{class:"spaced",children:[t("strong",{children:L(e)}),t(C,{at:i}),n&&r&&t(Te,{id:T({namespace:n,job:r})})]}),t("div",{children:$t(s)}),t("div",{children:o(`Suggested fix: {fix}
建议的处理方法：{fix}`,{fix:a})}),l&&t("div",{children:o(`Further errors of this kind: {more}
另有 {more} 个同类错误`,{more:l})})]})}function vi({total:e,available:n}){return t(Fe,{used:e-n,limit:e,text:`${Qt(e-n)} / ${Qt(e)}`})}var Tr=(e=[])=>e.length>0&&e.map(n=>t("div",{children:n},n)),ki=({job:e,task:n,node:r,error:s})=>`${e}/${n} · ${s??r}`;function Im({node:{name:e,fault:n,measured:r,quarantined:s}}){let a=x(s?Ut(e,"/details"):null,{on:["node","run"]}).data,i=r?.probe;return!n&&!s?null:t("div",{class:"card padded",children:t(se,{rows:[[o(`Failed starts
失败的启动`),Tr([...new Set(n?.failed.map(ki))])],[o(`Successful starts on other nodes
其他节点上成功的启动`),Tr([...new Set(n?.worked?.map(ki))])],[o(`Latest probe
最近一次探测`),n&&i?.fault===n.index&&(i.error??L("succeeded"))],[o(`Quarantined tasks
已隔离的任务`),Tr(a?.quarantined.map(({job:l,task:m,reason:c})=>`${l}/${m} · ${c}`))]]})})}function Jm({node:e}){let n=e.measured,r=e.status_set_at&&t(g,{children:[L(e.set_status)," · ",t(C,{at:e.status_set_at})," ",Ce(e.status_set_by)]});return t(g,{children:[t("div",{class:"card padded",children:t(se,{rows:[[o(`Load
负载`),t(kr,{node:e})],[o(`Processors
处理器`),n&&t(Fe,{used:n.average,limit:n.cores,text:`${n.average.toFixed(2)} / ${n.cores}`})],[o(`Memory
内存`),n&&t(vi,{total:n.memory_total,available:n.memory_available})],[o(`Disk
磁盘`),n&&t(vi,{total:n.disk_total,available:n.disk_available})]]})}),t(se,{rows:[[o(`Role
角色`),po(e)],[o(`Status
状态`),r],[o(`Deadline
截止期限`),e.evict_at&&t(C,{at:e.evict_at})],[o(`Last contact
最近联系`),t(Nt,{at:e.last_contact})],[o(`Lease
租约`),t(wr,{node:e})],[o(`Clock
时钟偏差`),t(vr,{node:e})],[o(`Log index
日志索引`),!e.worker&&e.applied_index&&t("span",{class:"ticking",children:$(e.applied_index)})],[o(`Address
地址`),e.http],[o(`Join token
加入令牌`),e.enrollment?.token],[o(`Namespaces
命名空间`),e.enrollment?.namespaces.join(", ")],[o(`Region
区域`),yr(e)],[o(`Version
版本`),[e.version,e.os,e.arch].filter(Boolean).join(" · ")],[o(`Joined
加入时间`),t(C,{at:e.joined_at})],[o(`Last crash
最近一次崩溃`),e.crashes&&t(C,{at:e.crashes.at(-1)})],[o(`Certificate expiry
证书到期时间`),n?.findings?.expiries?.map(({subject:s,until:a})=>t("div",{children:[t(C,{at:a})," ",t("small",{children:s})]},s))],[o(`Labels
标签`),e.labels&&t(We,{of:e.labels})]]}),n?.disk_nearly_full&&t(v,{tone:"warn",children:n.output_cut?o(`The disk is full: output of jobs is not stored.
磁盘已满，作业输出不再保存。`):o(`The disk is nearly full.
磁盘即将写满。`)}),n?.backup_error&&t(v,{tone:"warn",children:o(`The node's last backup failed: {why}
最近一次备份失败：{why}`,{why:n.backup_error})}),n?.findings?.errors?.map((s,a)=>t(Dm,{error:s},a))]})}function Mm({node:e}){let n=x(P("/v1/runs",{namespace:"*",node:e,per_page:50}),{on:["run"]});return t(R,{title:o(`Latest runs
最近的运行`),actions:t("a",{href:P("/ui/runs",{node:e}),children:o(`All
全部`)}),children:[t(pe,{of:n.data}),t(z,{of:n,children:({items:r,incomplete:s})=>t(J,{label:o(`Latest runs
最近的运行`),columns:gr(),rows:r,keyOf:({id:a})=>a,empty:s?o(`None of the stored records match.
已保存的记录中没有匹配项。`):o(`None yet.
暂无。`)})})]})}function Bm({name:e}){let n=x(Ut(e,"/details"),uo),r=fo().data,s=n.data?.node,a=n.error?.status===404?{data:{}}:n,i=s?[s]:[],l=t(g,{children:[t(I,{primary:!0,action:on(i)}),t(I,{action:nn(i,ho(r))})]});return t(D,{title:s?.name??e,aside:s&&t(g,{children:[t(S,{state:s.status}),t(fs,{silence:s.silence})]}),actions:l,children:t(z,{of:a,children:()=>s?t(g,{children:[t(xr,{node:s}),t(Im,{node:s}),t(Jm,{node:s}),t(Ts,{node:s.name}),t(Mm,{node:s.name})]}):t(v,{tone:"bad",children:o(`There is no node {node}.
节点 {node} 不存在。`,{node:e})})})})}var zm=()=>[{title:o(`Pool
资源池`),cell:({name:e})=>t("strong",{title:e,children:e})},{title:o(`In use
已使用`),cell:({used:e,limit:n})=>t(Fe,{used:e,limit:n})},{title:o(`Free
空闲`),width:110,show:"minor",cell:({used:e,limit:n})=>$(Math.max(n-e,0))},{title:o(`Jobs
作业`),width:110,cell:({jobs:e})=>$(e)}];function Wm(){let e=x("/v1/pools?per_page=1000",{on:["pool"]});return t(D,{title:o(`Pools
资源池`),fill:!0,children:[t("p",{class:"description",children:o(`A pool limits how many of the tasks that use it run at the same time, across all jobs and nodes.
资源池限制使用它的任务的并发量，不区分作业和节点。`)}),t(ge,{of:e}),t(J,{main:!0,label:o(`Pools
资源池`),columns:zm(),rows:e.data?.items??(e.error&&[]),keyOf:({name:n})=>n,empty:!e.error&&o(`There are no pools. Define one with a pool block in a job file.
还没有资源池。可在作业文件中用 pool 块创建。`)})]})}function qm({outcome:e,signal:n,exit_code:r,error:s="",note:a,late_result:i,idle_timeout:l}){let m=l&&o(`stopped because it printed nothing for {duration} (idle_timeout)
因 {duration} 内没有任何输出而被停止（idle_timeout）`,{duration:l}),p=(e==="failed"||e==="not_yet"||e==="skipped")&&!s?n?o(`killed by {signal}
被信号 {signal} 终止`,{signal:n}):o(`exit code {code}
退出码 {code}`,{code:String(r)}):s,d=i&&!i.counted?o(`its node reported later: {outcome}
所在节点事后报告：{outcome}`,{outcome:L(i.outcome??"")}):"";return[m,p,d,a].filter(Boolean).join("; ")}var Vm=e=>!!(e.node||e.started_at);function Hm(e,n){let r=e.shards>1||n.name?`${e.name}/${n.name??n.shard}`:e.name,s=n.wait?"waiting":n.state,i=[...n.past??[],...Vm(n.attempt)?[n.attempt]:[]].map(p=>{let u=!p.node&&p.outcome==="succeeded"?n.reason:p.outcome?qm(p):n.waiting;return{key:`${e.name} ${n.shard} ${p.number}`,name:r,task:e,shard:n,attempt:p,state:p.outcome??s,why:u?.length?u:p.placed??"",cause:p.outcome?void 0:n.waiting_cause}}),l=i.at(-1)?.state===s,m=i.length===0||["pending","skipped","succeeded"].includes(n.state);if(l||!m)return i;let c=n.waiting??n.reason??"";return[...i,{key:`${e.name} ${n.shard}`,name:r,task:e,shard:n,state:s,why:c,cause:n.waiting_cause}]}function xi({tasks:e=[]}){return e.flatMap(n=>{let r=new Set(n.items?.filter(({state:d})=>d==="skipped").map(({name:d})=>d)),a=(n.left_out??[]).filter(d=>!r.has(d)).map(d=>{let u=`${n.name}/${d}`;return{key:u,name:u,task:n,state:"skipped",why:o(`no shard: the node was unreachable, faulty or outdated when the task started
没有分片：任务启动时该节点无法访问、有故障或版本过旧`)}}),i=n.marked_done?o(`Marked as done
标记为完成`):n.reason??"",l={key:n.name,name:n.name,task:n,state:n.state,why:i};if(!n.items?.length)return[l];let m=n.state==="skipped"&&!n.skipped,c=n.state==="failed"?n.shards-n.items.length:0,p=c>0?[{...l,why:o(`Shards that were not started: {n}
未启动的分片：{n} 个`,{n:c})}]:[];return[...n.items.flatMap(d=>Hm(n,d)),...a,...m||n.marked_done?[l]:p]})}var Vt=({attempt:e})=>!!(e?.started_at&&e.node);function Cr(e){let n=e.filter(Vt),r=n.find(({shard:s,task:a})=>s?.state==="failed"&&!a.marked_done)?.shard;return n.findLast(({shard:s})=>s===r)??n.find(({state:s})=>s==="running")??n.at(-1)}function Ti(e,n,r="",s=""){let a=e.filter(i=>i.task.name===n&&(r===""||i.shard?.shard===Number(r)));return s!==""?a.find(i=>i.attempt?.number===Number(s)):(r===""?Cr(a):a.findLast(Vt))??a.at(-1)}var Um=/[^\r]{1,1000}/gu;function Ci(e){return e.streams.map(n=>({...n,lines:e.lines.filter(({stream:r})=>r===n.stream)}))}function Gm(e){let n=[],r,s=({stream:a,offset:i,time:l,text:m})=>{let c=Math.max(Date.parse(l??"")||0,n.at(-1)?.time??0),p=m.replace(/\r?\n$/,"");(p.length<=1e3&&!p.includes("\r")?[p]:p.match(Um)??[""]).forEach((u,h)=>n.push({stream:a,offset:i,piece:h,time:c,text:u}))};for(let a of e.flatMap(i=>i.lines))r=r?{...r,text:r.text+a.text}:a,a.text.endsWith(`
`)&&(s(r),r=void 0);return r&&s(r),n}function Qm(e,{offset:n,first:r,next:s,size:a},i){let l=!i.at(-1)?.lines.at(-1)?.text.endsWith(`
`),m=n>r&&e[1]?.piece===0?1:0,c=s<a&&l&&e.at(-1)?.piece===0?e.length-1:e.length;return m<c?e.slice(m,c):e}var go=class{streams=new Map;sizes=new Map;rows=[];endsFirst={};reset(n){this.streams.clear(),this.sizes.clear(),this.append(n)}append(n){let r=this.streams.size===0;for(let s of Ci(n)){let a=this.streams.get(s.stream)??[],i=a.at(-1)?.next===s.offset;this.sizes.set(s.stream,s.size),!(i&&s.lines.length===0)&&(this.streams.set(s.stream,_i(i?[...a,s]:[s],"oldest")),r=!0)}r&&this.merge()}prepend(n,r){let s=this.streams.get(n)??[],a=r.flatMap(Ci),[i]=s;i&&a.at(-1)?.next===i.offset?this.streams.set(n,_i([...a,...s],"newest")):i&&(i.first=i.offset),this.merge()}merge(){let n=this.ranges.map(p=>{let d=this.streams.get(p.stream)??[];return{...p,rows:Qm(Gm(d),p,d)}}),r=n.filter(({offset:p,first:d})=>p>d).map(({stream:p,rows:d})=>({stream:p,time:d[0]?.time??0})),s=n.filter(({next:p,size:d})=>p<d).map(({stream:p,rows:d})=>({stream:p,time:d.at(-1)?.time??1/0})),[a]=r.sort((p,d)=>d.time-p.time),[i]=s.sort((p,d)=>p.time-d.time);this.endsFirst={above:a?.stream,below:i?.stream};let[l,m]=[a?.time??0,i?.time??1/0],c=({time:p})=>l>m||p>=l&&p<=m;this.rows=n.flatMap(({rows:p})=>p.filter(c)).sort((p,d)=>p.time-d.time)}get ranges(){return[...this.streams].map(([n,r])=>({stream:n,offset:r[0]?.offset??0,next:r.at(-1)?.next??0,first:r.reduce((s,a)=>Math.max(s,a.first),0),size:this.sizes.get(n)??0}))}get extent(){let n=r=>this.ranges.reduce((s,a)=>s+Math.max(r(a),0),0);return{before:n(r=>r.offset-r.first),behind:n(r=>r.size-r.next),size:n(r=>r.size)}}};function _i(e,n){let r=()=>(e.at(-1)?.next??0)-(e[0]?.offset??0),s=()=>e.reduce((a,i)=>a+i.lines.length,0);for(;e.length>1&&(r()>1048576||s()>2e4);)e.splice(n==="oldest"?0:-1,1);return e}var Km=32768,_r=65536,Zm=8192,Xm=4*_r,rn=({run:e,...n},r={})=>Le(e,"/logs",{...n,...r}),bo=class{constructor(n){this.ref=n}ref;buffer=new go;missing="";tailOnly=!1;async read(n){let r=await fn(rn(this.ref,{format:"lines",limit:_r,...n}));return this.missing=r.headers.get("X-Rota-Log-Missing")??"",this.tailOnly=r.headers.get("X-Rota-Log-Source")==="tail",await r.json()}async toEnd(){this.buffer.reset(await this.read({tail:Km}))}async toStart(){this.buffer.reset(await this.read({offset:0}))}async toLine({stream:n,offset:r,time:s}){let a=n==="both"?{offset:0}:{[`${n}_offset`]:Math.max(r-Zm,0),since:s??void 0};this.buffer.reset(await this.read(a))}async newer(n){if(this.tailOnly||n&&this.buffer.extent.behind>Xm)return this.toEnd();let r=Object.fromEntries(this.buffer.ranges.map(({stream:i,next:l})=>[`${i}_offset`,l])),s=this.buffer.ranges.every(({next:i,size:l})=>i<l),a=await this.read({...r,stream:s&&!n?this.buffer.endsFirst.below:void 0});if(a.streams[0]?.stream==="both")return this.toEnd();this.buffer.append(a)}async older(){let n=this.buffer.ranges.find(({stream:l})=>l===this.buffer.endsFirst.above);if(!n)return;let{stream:r,offset:s,first:a}=n,i=[];for(let l=Math.max(a,s-_r);l<s;){let m=await this.read({stream:r,offset:l,limit:s-l});if(this.tailOnly)return this.toEnd();if(i.push(m),l=Math.max(m.streams[0]?.next??s,l+1),m.lines.length===0)break}this.buffer.prepend(r,i)}};var yo=500,Si=e=>e.replace(/[\\^$.*+?()[\]{}|]/g,"\\$&");async function Pi(e,n,r){let s=[],a={},i={};for(let l=!0;l;){let c=await(await fn(rn(e,{grep:Si(n),ignore_case:"true",...a}),{signal:r})).json();if(s.push(...c.lines),s.length>yo)return{lines:s.slice(0,yo),limited:!0};l=!1;for(let{stream:p,next:d,size:u}of c.streams.filter(({stream:h})=>h!=="both"))a[`${p}_offset`]=d,l||=d<Math.min(i[p]??=u,u)}return{lines:s,limited:!1}}function Ri(e,n){let r=e.replace(/\x1b\[[0-9;]*m/g,"").replace(/\r?\n$/,""),s=new RegExp(Si(n),"iu").exec(r);if(!s)return[r.slice(0,1e3),"",""];let a=s.index+s[0].length;return[s.index>60?`…${r.slice(s.index-40,s.index)}`:r.slice(0,s.index),s[0],r.slice(a,a+1e3)]}var Ym=250;function Li({attempt:{run:e,task:n,shard:r,attempt:s},text:a,running:i,zone:l,onChoose:m}){let[c,p]=k();if(re(()=>{let h=new AbortController,f=setTimeout(()=>{Pi({run:e,task:n,shard:r,attempt:s},a,h.signal).then(b=>h.signal.aborted||p({text:a,found:b}),b=>h.signal.aborted||p({text:a,error:Q(b).message}))},Ym);return()=>{clearTimeout(f),h.abort()}},[e,n,r,s,a,i]),c?.text!==a)return t(ke,{});if(!c.found)return t(v,{tone:"bad",children:c.error});let{lines:d,limited:u}=c.found;return t("div",{class:"matches",children:[t("small",{role:"status",children:u?o(`The first {count} matching lines
前 {count} 个匹配的行`,{count:yo}):o(`Matching lines: {count}
匹配的行数：{count}`,{count:d.length})}),d.map(h=>{let[f,b,y]=Ri(h.text,a);return t("button",{class:h.stream,onClick:()=>m(h),children:[t("span",{class:"stamp",children:h.time&&we(Date.parse(h.time),l).slice(11,19)}),t("bdi",{children:[t(pt,{text:f}),t("mark",{children:t(pt,{text:b})}),t(pt,{text:y})]})]},`${h.stream} ${h.offset}`)})]})}q(["off","已关闭"]);var Tt=18,Sr=100,ed=400;function td({buffer:e},{loaded:n,complete:r},s){let{behind:a}=e.extent;return s.leap??!n?s.leap??"end":s.nearTop&&e.endsFirst.above?"older":(s.following||s.nearBottom)&&(a>0||!r)?"newer":void 0}function nd(e,n,r){let[s,a]=k({reads:0,loaded:!1,complete:!1}),i=ne(!1),l=td(e,s,n),{running:m,following:c}=n;return re(()=>{if(!l||i.current)return;let p=async()=>{i.current=!0;let h={loaded:!0,error:void 0,...l!=="older"&&{complete:!m}};try{typeof l=="object"?await e.toLine(l):l==="newer"?await e.newer(c):await e[{start:"toStart",end:"toEnd",older:"older"}[l]](),l!=="older"&&l!=="newer"&&r()}catch(f){h={error:Q(f).message}}i.current=!1,a(f=>({...f,...h,reads:f.reads+1}))},d=l==="newer"&&m&&(c||e.buffer.extent.behind===0),u=setTimeout(()=>{p()},s.error?Lt:d?ed:0);return()=>clearTimeout(u)},[e,l,m,c,s,r]),s}var od=(e,n)=>e.stream===n.stream&&e.offset===n.offset&&e.piece===n.piece,Ai=(e,n)=>e.stream===n?.stream&&e.offset===n.offset;function Ni({attempt:e,job:n,running:r,title:s,actions:a}){let[i]=k(()=>new bo(e)),[l,m]=k(!0),[c,p]=k(),[d,u]=k(""),[h,f]=k(),b=ne(null),y=ne({rows:[],scrolled:0}),[_]=k(()=>()=>{y.current.rows=[],p(void 0)}),{rows:O,extent:W}=i.buffer,{top:ie,bottom:Pe,first:le,last:Ie}=An(b,O.length,Tt),Xe=l?O.length<Sr:ie<Sr,ce=nd(i,{running:r,following:l,nearTop:Xe,nearBottom:Pe>O.length-Sr,leap:c},_);!l&&O!==y.current.rows&&(y.current.scrolled=b.current?.scrollTop??0),ve(()=>{let[N,Y]=[b.current,y.current];if(!N||Y.rows===O&&!l)return;let ue=Math.max(Math.floor(Y.scrolled/Tt),Math.min(2,Y.rows.length-1)),Ye=Y.rows[ue],cn=Ye?O.findIndex(ko=>od(ko,Ye)):-1,Vi=Math.max(O.findIndex(ko=>Ai(ko,h))-3,0)*Tt;N.scrollTop=l?N.scrollHeight:cn<0?Vi:Y.scrolled+(cn-ue)*Tt,y.current={rows:O,scrolled:N.scrollTop},N.dispatchEvent(new Event("scroll"))},[O,l,h]);let Ct=({currentTarget:N})=>{let Y=N.scrollHeight-N.scrollTop-N.clientHeight<Tt/2;!Y&&N.scrollTop<y.current.scrolled&&m(!1),Y&&N.scrollTop>y.current.scrolled&&W.behind===0&&m(!0),y.current.scrolled=N.scrollTop},Ht=N=>{m(N==="end"),f(typeof N=="object"?N:void 0),p(N)},an=V(n),ln=`${e.task}/${e.shard} #${e.attempt}`,vo=W.before===0&&i.buffer.ranges.some(N=>N.first>0);return t("section",{class:"card log","aria-label":o(`Log of {attempt}
{attempt} 的日志`,{attempt:ln}),children:[t("div",{class:"card-head",children:[t("h2",{children:s}),t("div",{class:"actions",children:[t("small",{children:Qt(W.size)}),t("input",{type:"search","aria-label":o(`Search the output
搜索输出`),placeholder:o(`Search the output
搜索输出`),maxLength:200,spellcheck:!1,autocomplete:"off",value:d,onInput:N=>u(N.currentTarget.value)}),t("button",{onClick:()=>Ht("start"),children:o(`Start
开头`)}),t("button",{"aria-pressed":l,onClick:()=>Ht("end"),children:r?o(`Follow
跟随`):o(`End
末尾`)}),t("a",{class:"button icon-button",href:Or(rn(e)),download:`${e.run}-${e.task}-${e.shard}-${e.attempt}.log`,"aria-label":o(`Download
下载`),title:o(`Download
下载`),children:t(he,{name:"download"})}),a]})]}),ce.error&&t(v,{tone:"bad",children:ce.error}),i.missing&&t(v,{tone:"warn",children:o(`Some of the output is missing: {why}
部分输出缺失：{why}`,{why:i.missing})}),vo&&ie===0&&t(v,{tone:"info",children:o(`The beginning was dropped: the task printed more than its output_limit.
输出超过 output_limit，开头部分已丢弃。`)}),d&&t(Li,{attempt:e,text:d,running:r,zone:an,onChoose:Ht}),t("div",{class:"lines",ref:b,tabIndex:0,role:"group","aria-label":ln,onScroll:Ct,children:[t("div",{style:{height:`${O.length*Tt}px`,paddingTop:`${le*Tt}px`},children:O.slice(le,Ie).map(({stream:N,offset:Y,piece:ue,time:Ye,text:cn})=>t("div",{class:N,"aria-current":Ai({stream:N,offset:Y},h)||void 0,children:[t("span",{class:"stamp",children:Ye>0&&ue===0&&we(Ye,an).slice(11,19)}),t("bdi",{children:t(pt,{text:cn})})]},`${N} ${Y} ${ue}`))}),!ce.loaded&&!ce.error&&t(ke,{}),ce.loaded&&O.length===0&&t(B,{children:r?o(`There is no output yet. The program may be buffering it.
尚无输出。程序可能会缓冲输出，直到积累更多内容或结束。`):o(`There is no output.
没有输出。`)})]})]})}var Pr=4;function $i(e){let n=un("task").slice(0,Pr).flatMap((r,s)=>Ti(e,r,un("shard")[s],un("attempt")[s])??[]);return n.length>0?[...new Set(n)]:[Cr(e)??[]].flat()}function wo(e){let n=e.length>1?e.filter(r=>r.attempt):e;return E({task:n.map(({task:r})=>r.name),shard:n.flatMap(({shard:r})=>r?String(r.shard):[]),attempt:n.flatMap(({attempt:r})=>r?String(r.number):[])})}function rd({run:e,one:n,others:r}){let{task:s,shard:a,attempt:i,name:l,state:m}=n,c=t(g,{children:[t("span",{class:"clip",children:[l," ",i&&`#${i.number}`]}),t(S,{state:m})]}),p=r.length>0&&t("a",{class:"button icon-button",href:wo(r),"aria-label":o(`Close
关闭`),title:o(`Close
关闭`),children:t(he,{name:"cross"})});if(!a||!i||!Vt(n))return t(R,{title:c,actions:p,children:t(B,{children:[t("p",{children:s.wait_driver?o(`This task starts no process, so it has no log.
此任务不启动进程，因此没有日志。`):o(`The task has not started, so there is no log.
尚未启动，因此没有日志。`)}),s.child_run_id&&t("p",{children:[o(`Called run
被调用的运行`)," ",t(ee,{id:s.child_run_id})]}),n.why&&t(F,{cause:n.cause,text:n.why,job:T(e)})]})});let d={run:e.id,task:s.name,shard:a.shard,attempt:i.number};return t(Ni,{attempt:d,job:T(e),running:!i.outcome,title:c,actions:p})}function sd({one:{name:e,attempt:n}}){return n?.call?.executor?t(se,{rows:[[o(`Task
任务`),`${e} #${n.number}`],[o(`Executor
执行器`),n.call.executor],[o(`Log ID
日志 ID`),t("code",{children:n.call.log_id})]]}):null}function Ei({run:e,shown:n}){return t(g,{children:[n.map(r=>t(sd,{one:r},r.key)),t("div",{class:"logs",children:n.map(r=>t(rd,{run:e,one:r,others:n.filter(s=>s!==r)},r.key))})]})}function Oi({progress:{percent:e,message:n}}){let r=Math.floor(e);return t("span",{title:n,children:[t("span",{class:"meter",role:"progressbar","aria-label":o(`Reported progress
任务报告的进度`),"aria-valuenow":r,children:t("span",{class:"track",style:{width:"40px",marginBottom:"1px"},children:t("span",{class:"busy",style:{width:`${e}%`}})})})," ",r,"% ",n]})}function ad({one:{attempt:e,state:n},span:r}){if(!e?.started_at)return null;let s=l=>Math.min(Math.max(bs(l,r),0),1)*100,[a,i]=[s(A(e.started_at)),s(A(e.ended_at)||r.to)];return t("div",{class:"gantt",children:t("span",{class:Oe(n).tone,style:{left:`${a}%`,width:`${i-a}%`}})})}function id({task:e,why:n}){let r=e.state==="waiting"?e.depends_on:void 0;return n||(r?.length?o(`after {job}
在 {job} 之后`,{job:r.slice(0,5).join(", ")+(r.length>5?", …":"")}):"")}var Fi=()=>document.querySelector(".logs")?.scrollIntoView({block:"nearest"}),Rr=100;function ld(e,n,r){let s=m=>[...new Set(m.flatMap(({attempt:c})=>c?.node||[]))],a=at(()=>s(e),[e]),i=a.length>Rr?s(e.slice(n,r+1)).slice(0,Rr):a,l=x(i.length>0?P("/v1/nodes",{id:[...i].sort().join()}):null,{on:["node"]});return new Map(l.data?.items.map(({id:m,name:c})=>[m,c]))}function ji({run:e,tries:n,shown:r}){let[[s,a],i]=k([0,Rr]),l=mn((f,b)=>i([f,b]),[]),m=ld(n,s,a),c=at(()=>n.reduce((f,b)=>Math.min(f,A(b.attempt?.started_at)||1/0),1/0),[n]),p={from:c,to:Math.max(A(e.ended_at)||hn.value,c+1)},d=c<1/0&&t("span",{class:"gantt-axis",children:[t("span",{children:"0"}),t("span",{children:G(p.to-c)})]}),u=at(()=>n.some(({attempt:f})=>f?.call),[n]),h=[{title:o(`Task
任务`),share:22,cell:f=>t("a",{href:wo([f]),onClick:Fi,title:f.name,"aria-current":r.includes(f)||void 0,children:[f.name," ",f.attempt&&t("span",{class:"muted",children:["#",f.attempt.number]})]})},{title:o(`State
状态`),width:164,cell:({state:f})=>t(S,{state:f})},{title:u?o(`Executor or node
执行器或节点`):o(`Node
节点`),width:u?190:100,show:"minor",cell:({attempt:f})=>f?.call?.executor?t("a",{href:P("/ui/executors",{ns:e.namespace,app:f.call.app}),title:f.call.executor,children:f.call.executor.replace(/^http:\/\/|\/$/g,"")}):t(ct,{names:[m.get(f?.node??"")]})},{title:o(`Timeline
时间线`),show:"minor",head:d||void 0,cell:f=>t(ad,{one:f,span:p})},{title:o(`Duration
耗时`),width:84,show:"minor",cell:({attempt:f})=>f?.outcome&&!f.ended_at?t(me,{}):t(Ue,{from:f?.started_at,to:f?.ended_at})},{title:o(`Details
详情`),cell:f=>{let b=f.attempt===f.shard?.attempt&&!f.shard?.waiting&&f.shard?.progress;if(b)return t(Oi,{progress:b});let y=f.attempt===f.shard?.attempt&&(f.shard?.child_run_id??f.task.child_run_id),_=id(f);return t(g,{children:[y&&t(ee,{id:y})," ",(_||!y)&&t(F,{cause:f.cause,text:_,job:T(e)})]})}},{title:o(`Show this log beside the others
并排显示此日志`),head:t(Nn,{children:o(`Show this log beside the others
并排显示此日志`)}),width:48,cell:f=>Vt(f)&&!r.includes(f)&&t("a",{class:"button icon-button plain pin",onClick:Fi,href:wo([...r.slice(0,Pr-1),f]),"aria-label":o(`Show this log beside the others
并排显示此日志`),title:o(`Show this log beside the others
并排显示此日志`),children:t(he,{name:"split"})})}];return t(J,{label:o(`Attempts
尝试`),tall:!0,columns:h,rows:n,onRange:l,keyOf:({key:f})=>f,isCurrent:f=>r.includes(f),empty:""})}var sn=20,Di=e=>e.slice(0,sn).join(", ")+(e.length>sn?", …":"");function cd({task:e,shards:n,run_id:r,for:s}){return`${(e&&n?o(`{n} shard of {task}|{n} shards of {task}
{task} 的 {n} 个分片`,{n,task:e}):e)??o(`steps that could not be checked
无法检查的步骤`)} (${s??r})`}var Ii=e=>Di(Object.values(e.unstarted??{}).flat().map(cd));function md({plan:e}){let n=(...r)=>Di(e.tasks.filter(({action:s})=>r.includes(s)).map(({name:s})=>s));return t(se,{rows:[[o(`Kept
保留`),n("keep")],[o(`Marked as done
标记为完成`),n("mark_done")],[o(`Passed without running
未运行即跳过`),Ii(e)],[o(`Will run
将运行`),n("continue","repeat","add")],[o(`Skipped or removed
跳过或移除`),n("skip","remove")],[o(`New workspace
新工作区`),e.new_workspace]]})}async function dd(e,n){let r=s=>j("POST",Le(e.id,"/retry/plan"),s);try{return t(md,{plan:await r(n)})}catch(s){if(Q(s).status!==409||!n.mark_done||n.mark_unstarted)throw s;let a=await r({...n,mark_unstarted:!0}).then(Ii,()=>"");if(!a)throw s;return t(v,{tone:"warn",children:o(`These steps never ran: {steps}. To run them, retry each called run, where you can mark the failed step as done, and then retry this run. To pass them without running, select the option above.
以下步骤从未运行：{steps}。若要运行它们，请先重试各个被调用的运行（可在其中将失败的步骤标记为完成），再重试本次运行。若要直接跳过，请勾选上方的选项。`,{steps:a})})}}function pd({run:{tasks:e=[],cancelling:n}}){let r=["failed","cancelled","upstream_failed"].flatMap(a=>e.filter(i=>i.state===a&&i.wait_driver!=="approval"));if(r.length===0)return null;let s=o(`Mark as done, if you have done the work by hand
将已手动处理的任务标记为完成`);return t("div",{class:"field",role:"group","aria-label":s,children:[s,t("div",{class:"spaced",children:[r.slice(0,sn).map(({name:a,shards:i,state:l})=>t(Ae,{name:"done",value:a,label:i<=1?a:l==="failed"&&!n?o(`{task} (its failed shards)
{task}（失败的分片）`,{task:a}):o(`{task} (all {n} shards; with max_failures, only those that started)
{task}（全部 {n} 个分片；设置了 max_failures 时仅限已启动的分片）`,{task:a,n:i})},a)),r.length>sn&&o(`and {n} more
另有 {n} 项`,{n:r.length-sn})]}),r.some(a=>a.wait_driver==="job")&&t(Ae,{name:"unstarted",label:o(`In the called runs, also pass the steps that never ran
同时跳过被调用运行中从未运行的步骤`)})]})}var Ji=e=>t("p",{children:o(`The run continues with version {to} instead of {from}.
此运行将使用版本 {to} 继续，而不是版本 {from}。`,{to:e.current_version??0,from:e.version})});function Lr(e,n){let r=$n(n&&!e.current_version?[]:[e]),s=e.tasks?.filter(({state:m})=>m==="succeeded")??[],a=m=>({update:n,from_tasks:[K(m,"from")].filter(Boolean),mark_done:m.has("done")?m.getAll("done"):void 0,mark_unstarted:m.has("done")&&m.has("unstarted")||void 0}),i=m=>dd(e,a(m)),l=m=>j("POST",Le(e.id,"/retry"),a(m));return{...r,verb:n?o(`Retry with the current version
用当前版本重试`):r.verb,body:t(g,{children:[n?Ji(e):r.body,s.length>0&&t(oe,{name:"from",label:o(`Also repeat a successful task and all tasks after it
同时重新运行一个已成功的任务及其下游任务`),options:[["",o(`(none)
（无）`)],...s.map(({name:m})=>[m,m])]}),t(pd,{run:e}),t(Bt,{dryRun:i})]}),targets:r.targets.map(m=>({...m,perform:l}))}}var Mi=e=>({verb:o(`Continue with the current version
用当前版本继续`),icon:"retry",body:Ji(e),targets:Ot(e)&&e.current_version?[Ro(e,"/update")]:[]});function Bi(e){let n=e.tasks?.filter(a=>a.failed>0&&!a.marked_done)??[],r=async a=>{let i=K(a,"task"),l=n.find(({name:c})=>c===i)?.items,m=tt(a,"shards").map(c=>{let p=/^\d+$/.test(c)?Number(c):l?.find(({name:d})=>d===c)?.shard;if(p===void 0)throw new de(o(`Task {task} has no shard named {shard}.
任务 {task} 没有名为 {shard} 的分片。`,{task:i,shard:c}));return p});await j("POST",Le(e.id,`/tasks/${encodeURIComponent(i)}/retry`),{shards:m})},s=n.some(a=>a.shards>1);return{verb:o(`Retry one task
重试单个任务`),icon:"retry",body:t(g,{children:[t("p",{children:o(`The failed shards of the task run again, followed by the tasks that depend on it.
该任务失败的分片将重新运行，随后运行其下游任务。`)}),t(oe,{name:"task",label:o(`Task
任务`),options:n.map(({name:a})=>[a,a])}),s&&t(M,{name:"shards",label:o(`Shards
分片`),hint:o(`Numbers or names, separated by commas. Leave empty for all failed shards.
编号或名称，用逗号分隔。留空表示所有失败的分片。`)})]}),targets:n.length>0&&(e.tasks_total>1||s)?[{...Ro(e,""),perform:r}]:[]}}var Ar=5;function zi(e,n,r){let s=Le(e.id,`/tasks/${encodeURIComponent(n.task)}/${r?"approve":"reject"}`);return{verb:r?o(`Approve
批准`):o(`Reject
拒绝`),icon:r?"check":"cross",dangerous:!r,body:t(g,{children:[n.wait?.message&&t("p",{children:n.wait.message}),t(M,{label:o(`Comment
备注`),name:"comment",maxLength:300})]}),targets:[{name:n.task,requires:{to:"operate",namespace:e.namespace},perform:a=>j("POST",s,{comment:K(a,"comment"),attempt:n.attempt.number})}]}}var Nr=e=>e.items?.find(n=>n.wait);function Wi({run:e}){let n=s=>s.wait?.kind==="approval",r=(e.tasks??[]).flatMap(s=>Nr(s)??[]).sort((s,a)=>Number(n(a))-Number(n(s)));return r.length===0?null:t(v,{tone:"info",children:[r.slice(0,Ar).map(s=>t("p",{class:"spaced wait",children:[t("strong",{children:s.task}),t(F,{cause:s.waiting_cause&&{...s.waiting_cause,task:void 0},text:s.waiting,job:T(e)}),fe.value==="zh"&&s.wait?.message&&t("q",{children:s.wait.message}),s.wait?.run_id&&t(ee,{id:s.wait.run_id}),n(s)&&t(g,{children:[t(I,{primary:!0,action:zi(e,s,!0)}),t(I,{action:zi(e,s,!1)})]})]},s.task)),r.length>Ar&&o(`and {n} more
另有 {n} 项`,{n:r.length-Ar})]})}var $r=20;function ud({run:e}){let n=Object.entries(e.task_last_success??{});return t("span",{class:"spaced",children:[n.slice(0,$r).map(([r,s])=>t("span",{class:"tag",children:[r,": ",s?t(C,{at:s,job:T(e)}):o(`none yet
暂无`)]},r)),n.length>$r&&o(`and {n} more
另有 {n} 项`,{n:n.length-$r})]})}function fd({run:e}){let n=T(e),r=e.for??e.scheduled_at??(br(e)&&e.not_before);return t(se,{rows:[[o(`Run
运行`),t("span",{class:"mono",children:e.id})],[o(`Version
版本`),t("a",{href:Re(n,"source",{version:e.version}),children:e.version})],[o(`Trigger
触发方式`),L(e.trigger)],[o(`Started by
发起者`),e.started_by],[o(`Approved by
批准者`),e.approved_by?.join(", ")],[e.caller?o(`Called by
调用方`):o(`Upstream run
上游运行`),e.upstream_run_id&&t(ee,{id:e.upstream_run_id})],[o(`Due
计划时间`),r&&t(C,{at:r,job:n})],[o(`Time (run.time)
时间（run.time）`),e.run_time&&t(C,{at:e.run_time,job:n})],[o(`Previous success (run.last_success)
上次成功（run.last_success）`),e.last_success&&t(C,{at:e.last_success,job:n})],[o(`Previous success of each task (run.task_last_success)
各任务的上次成功（run.task_last_success）`),e.task_last_success&&t(ud,{run:e})],[o(`Started
开始时间`),t(C,{at:e.started_at,job:n})],[o(`Duration
耗时`),t(Ue,{from:e.started_at,to:e.ended_at})],[o(`Tasks finished
已结束任务`),e.tasks_total>1&&`${$(e.tasks_done)} / ${$(e.tasks_total)}`],[o(`Workspace
工作区`),e.workspace_node&&t(ct,{names:[e.workspace_node]})],[o(`Parameters
参数`),e.params&&t(We,{of:e.params})],[o(`Archived
已归档`),e.archived&&o(`The run can be read, but not retried.
此运行可以查看，但无法重试。`)]]})}function hd({run:e}){let n=Le(e.id,"/why",{lang:fe.value}),r=x(n,{on:["run"],run:e.id,every:Ot(e)?2e3:void 0}).data;if(!r?.cause||Ot(e)&&e.tasks?.some(i=>i.name===r.cause?.task&&Nr(i)))return null;let s=e.state==="succeeded"&&r.cause.kind!=="slow",a=fe.value==="zh"&&!r.untranslated?.some(({cause:i})=>i.text===r.cause?.text);return t(v,{tone:Oe(e.state).tone==="good"||e.delayed_until?"info":"warn",children:t("details",{children:[t("summary",{children:t(F,{cause:a?void 0:r.cause,text:r.cause.text,job:T(e),frame:s?ms:void 0})}),t(zt,{why:r,job:T(e)})]})})}function gd({run:e}){let n=e.tasks?.filter(r=>r.marked_done)??[];return n.length===0?null:t(v,{tone:"info",children:n.map(({name:r,marked_done:s})=>t("p",{class:"spaced",children:[t("strong",{children:r}),t("span",{children:s?.by?o(`Marked as done by {name}
由 {name} 标记为完成`,{name:Ce(s.by)}):o(`Marked as done
标记为完成`)}),t(C,{at:s?.at,job:T(e)})]},r))})}function bd({run:e}){let n=at(()=>xi(e),[e]),r=$i(n),s=w("view")==="graph"?"graph":"attempts",a=[["attempts",o(`Attempts
尝试`)],["graph",o(`Graph
依赖图`)]],i=e.tasks_total>1&&t(_e,{label:o(`Tasks
任务`),value:s,options:a,onChange:l=>X(E({view:l}))});return t(g,{children:[t(fd,{run:e}),e.late_result&&t(v,{tone:e.late_result.counted?"info":"warn",children:o(`Late result: {text}
迟到的结果：{text}`,{text:e.late_result.text})}),t(gd,{run:e}),t(hd,{run:e}),t(Wi,{run:e}),t(R,{title:o(`Tasks
任务`),actions:i,class:"attempts",children:s==="graph"?t(ro,{tasks:e.tasks?.map(lr)??[],shape:`${e.id} ${e.version}`,linkOf:({name:l})=>E({task:l,shard:null,attempt:null})}):t(ji,{run:e,tries:n,shown:r})}),t(Ei,{run:e,shown:r})]})}function yd({id:e}){let n=x(Le(e,"",{no_output:!0}),s=>({on:["run"],run:s?.id,every:s&&Ot(s)&&!s.delayed_until?700:void 0})),r=n.data;return t(D,{title:r?o(`Run of {job}
{job} 的运行`,{job:Z(T(r))}):o(`Run {id}
运行 {id}`,{id:e}),heading:r&&t(g,{children:[t(Te,{id:T(r)})," ",t("span",{class:"muted",children:"/"})," ",o(`Run
运行`)]}),fill:!0,zone:V(r&&T(r)),aside:r&&t(hr,{run:r}),actions:r&&!r.archived&&t(g,{children:[t(I,{primary:!0,action:Lr(r,!1),shortcut:"r"}),t(I,{action:Lr(r,!0)}),t(I,{action:Bi(r)}),t(I,{action:Mi(r)}),t(I,{action:En([r])})]}),children:[t(z,{of:n,children:s=>t(bd,{run:s},fe.value)}),n.error?.status===404&&t("p",{children:[o(`A skipped time has no run, and an old run may no longer be kept. The ledger may still show the outcome.
跳过的时间没有运行，较早的运行也可能已不再保留。台账中可能仍有其结果。`)," ",t("a",{href:"/ui/ledger",children:o(`Ledger
台账`)})]})]})}var qi=({job:e},n)=>Re(T(e),"trends",{range:w("range"),task:n}),wd=()=>[{title:o(`Task
任务`),share:18,cell:e=>t("a",{href:qi(e,e.task),title:e.task,children:e.task})},{title:o(`Difference
变化`),width:230,sorted:"descending",cell:({change:e})=>t(en,{of:e})},{title:o(`Job
作业`),cell:e=>t("a",{class:"name trend-job",href:qi(e),title:T(e.job),children:t(Ge,{id:T(e.job)})})},{title:o(`At first
最初耗时`),width:100,show:"minor",cell:({change:e})=>t(st,{of:e.before})},{title:o(`Usually
通常耗时`),width:100,show:"minor",cell:({change:e})=>t(st,{of:e.usual})}];function vd({report:e}){let{tasks:n,total:r,skipped_jobs:s}=e,a=[s&&o(`{n} job was not examined in time. Filter to include it.|{n} jobs were not examined in time. Filter to include them.
有 {n} 个作业未能在时限内检查。请缩小筛选范围。`,{n:s}),e.more_tasks&&o(`A job has so many tasks that some were not examined.
某个作业的任务过多，部分任务未检查。`),r>n.length&&o(`These are the largest {n} of {total} slowdowns. Filter to see the others.
共有 {total} 个任务变慢，这里是变慢最多的 {n} 个。筛选后可查看其余任务。`,{n:n.length,total:r})].filter(Boolean);return a.length>0?t(v,{tone:"warn",children:a.join(" ")}):null}function kd(){let e=P("/v1/slowdowns",{...He(),...io(V())}),n=x(e,{every:5*vn}),r=n.data;return t(D,{title:o(`Trends
趋势`),aside:t("span",{class:"muted",children:o(`Tasks that have become slower
变慢的任务`)}),fill:!0,children:[t(xe,{children:[t(At,{}),t(lo,{})]}),t(ge,{of:n}),t(pe,{of:r}),r&&t(vd,{report:r}),(r??!n.error)&&t(J,{main:!0,label:o(`Tasks that have become slower
变慢的任务`),columns:wd(),rows:r?.tasks,outdated:n.of!==e,keyOf:({job:s,task:a})=>`${T(s)} ${a}`,empty:o(`No task of {n} job has become slower.|No task of {n} jobs has become slower.
{n} 个作业中没有任务变慢。`,{n:r?.jobs??0})}),t(so,{})]})}export{Fl as Apply,Dl as Audit,ql as Autoscale,Gl as Cron,ec as Events,ac as Executors,Sc as Form,hm as Job,Rm as Ledger,Bm as Node,jm as Nodes,Wm as Pools,hl as Receivers,yd as Run,Lm as Runs,Zi as Secrets,vl as Silences,kd as Slowdowns,ll as Tokens};
